import { createSubscriber } from 'svelte/reactivity';

let version = 0;

const subscribe = createSubscriber((update) => {
  const onChange = () => {
    version++;
    update();
  };
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme', 'style', 'class'] });
  const system = matchMedia('(prefers-color-scheme: dark)');
  system.addEventListener('change', onChange);
  document.fonts.addEventListener('loadingdone', onChange);
  return () => {
    observer.disconnect();
    system.removeEventListener('change', onChange);
    document.fonts.removeEventListener('loadingdone', onChange);
  };
});

/** Returns a reactive counter that increases when colours or fonts change and canvases must be repainted. */
export function getThemeVersion(): number {
  subscribe();
  return version;
}
