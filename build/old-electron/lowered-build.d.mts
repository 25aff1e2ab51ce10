export declare function prepareApplication(): Promise<string>;
