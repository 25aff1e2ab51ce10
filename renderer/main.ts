/** Renderer entry point: registers the fonts and mounts the application. */
import { mount } from 'svelte';
import './tokens.css';
import './base.css';
import App from './App.svelte';
import { registerFonts } from './fonts.ts';

registerFonts();
const target = document.getElementById('app');
if (target !== null) mount(App, { target });
