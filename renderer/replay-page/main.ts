/** Entry point of the replay page. build/lib/replay-page.mjs bundles it into one HTML file with the messages that it uses. */
import { mount } from 'svelte';
import '../tokens.css';
import '../base.css';
import './page.css';
import ReplayPage from './ReplayPage.svelte';

function readElement(id: string): string {
  return document.getElementById(id)?.textContent ?? '';
}

const compressed = Uint8Array.from(atob(readElement('resources')), (byte) => byte.charCodeAt(0));
const json = new Response(compressed).body?.pipeThrough(new DecompressionStream('gzip'));
void new Response(json).json().then(({ messages, style }) => {
  // The page's policy allows this style sheet by its hash.
  document.head.append(Object.assign(document.createElement('style'), { textContent: style }));
  mount(ReplayPage, {
    target: document.body,
    props: { replay: JSON.parse(readElement('replay')), messages },
  });
});
