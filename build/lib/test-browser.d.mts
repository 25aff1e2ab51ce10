/** Types for `test-browser.mjs`. */
export declare function findBrowser(): string | undefined;
export declare function installBrowserIfNeeded(): void;
