/** Types for `electron.mjs`. */
export declare function hasDisplay(): boolean;
export declare function findInstalledElectron(): string | undefined;
