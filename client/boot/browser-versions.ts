/**
 * The oldest browsers that the pages are built for and tested with. Chrome 109 and Firefox 115 are the last versions
 * for Windows 7 and 8. The keys are MDN's browser names.
 */
export const BROWSER_VERSIONS_MIN = { chrome: 109, firefox: 115, safari: 17 } as const
