/** How much a class may hold, and how its code is written. */

/** Characters of a class code: capitals and digits without look-alikes. */
export const CODE_ALPHABET = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'

export const CODE_LENGTH = 6

/** Longest title of a class, in characters. */
export const TITLE_LENGTH_MAX = 60

/** Students of one class: twelve clusters of seven. */
export const STUDENTS_MAX = 84

/** Open pages of the host, and as many of co-instructors: each is sent every fact of every cluster. */
export const COCKPITS_MAX = 8

export const CLUSTERS_MAX = 12

export const CLUSTER_SIZE_MIN = 3

export const CLUSTER_SIZE_MAX = 7

/**
 * A student who lets things wait for so many seconds has their node play by its rules, unless the instructor chose
 * another time.
 */
export const STAND_IN_S_USUAL = 30
/** What the instructor may choose; 0: never. */
export const STAND_IN_S: readonly number[] = [0, 15, STAND_IN_S_USUAL, 60, 120]

/**
 * A round lasts at most so many minutes: a lesson. Where the world runs faster it is fewer
 * (`shared/classroom/round-length.ts`).
 */
export const ROUND_MINUTES_MAX = 60
