/** Limits of a class, and the format of its code. */

/** The alphabet of class codes: capital letters and digits, without look-alikes. */
export const CODE_ALPHABET = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'

export const CODE_LENGTH = 6

/** Maximum length of a class title, in characters. */
export const TITLE_LENGTH_MAX = 60

/** Maximum number of students who play at once. */
export const STUDENTS_MAX = 300

/** Maximum number of typed names that have played or saved work. Over a term, students return under new names. */
export const ESTABLISHED_NAMES_MAX = 4 * STUDENTS_MAX

/** Maximum number of typed names on the roster. Beside the established ones, there is always room for a full class. */
export const TYPED_NAMES_MAX = ESTABLISHED_NAMES_MAX + STUDENTS_MAX

/** Maximum number of students on the class list. They do not count towards `TYPED_NAMES_MAX`. */
export const LISTED_STUDENTS_MAX = 500

/** Maximum number of students of both kinds. */
export const ROSTER_SIZE_MAX = TYPED_NAMES_MAX + LISTED_STUDENTS_MAX

/** Maximum length of a name on the class list, in user-perceived characters. */
export const LISTED_NAME_LENGTH_MAX = 120

/** Maximum length of a key on the class list, in UTF-16 code units. The longest e-mail address has 254. */
export const LIST_KEY_LENGTH_MAX = 254

/**
 * Maximum number of open instructor pages, and separately of co-instructor pages. Each one receives every fact of every
 * cluster.
 */
export const INSTRUCTOR_PAGES_MAX = 8

export const CLUSTER_SIZE_MIN = 3

export const CLUSTER_SIZE_MAX = 7

/** Table numbers run from 1 to this. */
export const TABLE_NUMBER_MAX = 999

/** Enough for a full class in the smallest clusters. */
export const CLUSTERS_MAX = STUDENTS_MAX / CLUSTER_SIZE_MIN

/** Default seconds of inactivity after which a bot stands in for a student. */
export const STAND_IN_S_DEFAULT = 30
/** The stand-in delays that an instructor can choose, in seconds. 0 means never. */
export const STAND_IN_OPTIONS_S: readonly number[] = [0, 15, STAND_IN_S_DEFAULT, 60, 120]

/**
 * Maximum wall-clock length of a round. At ten times normal speed, seven nodes produce up to 380,000 facts in that
 * time. A replay is limited to `REPLAY_FACTS_MAX`, and the server holds the facts of every cluster.
 */
export const ROUND_MINUTES_MAX = 10

/** Maximum length of the key that a server may require for opening a class. */
export const OPEN_CLASS_KEY_LENGTH_MAX = 200
