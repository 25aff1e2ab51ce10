/** Types for `download-electron.mjs`. */
export declare function downloadElectron(): Promise<string | undefined>;
