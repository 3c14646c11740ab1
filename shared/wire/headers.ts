/** Headers of our own in HTTP. */

/** Names the build of the pages that the server hands out. A page of another build loads itself anew. */
export const BUILD_HEADER = 'Netsplit-Build'

/** In the refusal of a page of another origin: the `Host` that the server was told. A proxy may have changed it. */
export const HOST_SEEN_HEADER = 'Netsplit-Host-Seen'

/**
 * Pages show their keys in this one, as programs do in `Authorization`: a school's proxy may need that for its login.
 */
export const KEYS_HEADER = 'netsplit-authorization'
