/**
 * The oldest browsers that the pages are built for. Chrome 110 added `Array.prototype.toSorted`, and Firefox 121 added
 * `:has()`. The keys are MDN's browser names.
 */
export const BROWSER_VERSIONS_MIN = { chrome: 110, firefox: 121, safari: 17 } as const
