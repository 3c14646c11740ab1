/** Headers of our own in answers by HTTP. */

/** Names the build of the pages that the server hands out. A page of another build loads itself anew. */
export const BUILD_HEADER = 'Netsplit-Build'

/** In the refusal of a page of another origin: the `Host` that the server was told. A proxy may have changed it. */
export const HOST_SEEN_HEADER = 'Netsplit-Host-Seen'
