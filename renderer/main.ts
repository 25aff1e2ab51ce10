/** Renderer entry point: registers the fonts and mounts the application. */
import { mount } from 'svelte';
import './tokens.css';
import './base.css';
import App from './App.svelte';
import { createConnector } from './app/connection/connect.ts';
import { LabWindow } from './app/lab-window.svelte.ts';
import { registerFonts } from './fonts.ts';

registerFonts();
const target = document.getElementById('app');
if (target !== null) mount(App, { target, props: { labWindow: new LabWindow(createConnector(location)) } });
