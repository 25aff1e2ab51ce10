/** Types for `launch.mjs`. */
export declare function launch(args: readonly string[]): Promise<number>;
