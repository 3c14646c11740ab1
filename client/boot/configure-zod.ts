/**
 * Stops Zod from trying `eval` when it builds its first schema, which the Content-Security-Policy reports as a
 * violation. Each page and worker calls this before it loads any schema. Zod reads this global when it loads (see
 * `GlobalThisWithConfig` in its `core.ts`), so a page without schemas need not download Zod for `z.config`.
 */
export function configureZod(): void {
  Object.assign(self, { __zod_globalConfig: { jitless: true } })
}
