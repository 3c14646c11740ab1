/** Custom HTTP headers. */

/** Identifies the build of the pages that the server serves. A page from a different build reloads itself. */
export const BUILD_HEADER = 'Netsplit-Build'

/** The `Host` that the server received, sent when it rejects a cross-origin request. A proxy may have rewritten it. */
export const RECEIVED_HOST_HEADER = 'Netsplit-Host-Seen'

/**
 * Pages send their keys in this header instead of `Authorization`, which a school's proxy may need for its own login.
 * Other programs can use `Authorization`.
 */
export const KEYS_HEADER = 'netsplit-authorization'

/** The number of keys in `KEYS_HEADER` that `/api/addresses` checks. */
export const ADDRESS_KEYS_MAX = 4
