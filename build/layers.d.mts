/** Types for `layers.mjs`. */
export declare const LAYERS: { readonly [folder: string]: readonly string[] };
export declare const LAB_ORDER: readonly string[];
export declare const TYPE_ONLY_IMPORTS: typeof LAYERS;
export declare const NODE_FOLDERS: readonly string[];
export declare const RENDERER_SHARED_FILES: RegExp;
export declare const VIEW_FILES: RegExp;
