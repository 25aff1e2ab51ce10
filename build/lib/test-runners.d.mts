export function resolveTool(packageName: string, command?: string): string;
export function runCheck(name: string, args: readonly string[]): Promise<{ name: string; status: string }>;
