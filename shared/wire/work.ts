import type { Exercise } from '../classroom/exercises.ts'
import type { Json } from '../sim/model/types.ts'

/**
 * What students hand in, and what their instructors say of it. A piece of work is one student's, for one item of one
 * class. What its content says is known to `shared/lesson` alone: here it is bounded JSON.
 */

/** A worksheet, or a round that was played as homework. */
const ITEM_KINDS = ['sheet', 'round'] as const
export type ItemKind = (typeof ITEM_KINDS)[number]

/**
 * Something that a class was set. `name`: the id of the sheet, or of the round's mission. `occasion`: what tells one
 * time that it was set from another, see `occasionOf`. Both match `ITEM_WORD`.
 */
export interface Item {
  kind: ItemKind
  name: string
  occasion: string
}

export const ITEM_WORD = /^[\w-]{1,48}$/

/** An item as one word: a key of maps, and a step of a path. */
export const itemKey = ({ kind, name, occasion }: Item): string => `${kind}.${name}.${occasion}`

/** The item of a key; null for what is none. */
export function readItemKey(key: string): Item | null {
  const [first, name = '', occasion = '', ...rest] = key.split('.')
  const kind = ITEM_KINDS.find(one => one === first)
  return kind !== undefined && rest.length === 0 && ITEM_WORD.test(name) && ITEM_WORD.test(occasion)
    ? { kind, name, occasion }
    : null
}

/** In class, after so many rounds (0: before the first); or as a part of the homework with this id. */
export type Occasion = { round: number } | { homework: string }

export const occasionOf = (when: Occasion): string => ('round' in when ? `r${when.round}` : `h${when.homework}`)

/** What `occasionOf` made a word of; null for any other word. */
export function readOccasion(occasion: string): Occasion | null {
  if (/^r(0|[1-9]\d{0,5})$/.test(occasion)) return { round: Number(occasion.slice(1)) }
  return /^h./.test(occasion) ? { homework: occasion.slice(1) } : null
}

/** Bytes of a content as JSON in UTF-8. */
export const CONTENT_BYTES_MAX = { sheet: 48_000, round: 256_000 } as const satisfies Record<ItemKind, number>
/** Lists and objects of a content lie no deeper in each other. */
export const CONTENT_DEPTH_MAX = 16
/** Of one student in one class: pieces, and the bytes of all their drafts and of all that they handed in. */
export const PIECES_MAX = 100
export const STUDENT_BYTES_MAX = 1_000_000
/** Characters of the line that an instructor writes back. */
export const LINE_LENGTH_MAX = 300

/** The levels of a rubric, the lowest first. `not-yet` is a mark too: the piece was read, and misses the minimum. */
export const MARK_LEVELS = ['not-yet', 'minimum', 'target', 'excellent'] as const
export type MarkLevel = (typeof MARK_LEVELS)[number]

/** `of`: the `n` of the hand-in that was read. `line`: '' for none. `atMs`: in ms since 1970, as all times here. */
export interface Mark {
  level: MarkLevel
  line: string
  of: number
  atMs: number
}

/** What is known of the latest hand-in of a piece, but for its content. */
export interface Handed {
  /** 1, 2, ...: it counts up when another content is handed in. */
  n: number
  atMs: number
  /** When the first one came. */
  firstAtMs: number
  /** `instructor`: it came as a file or a code. */
  by: 'student' | 'instructor'
  /** What the server's check of this kind of item found (`server/work/checks.ts`): not the student's word. */
  found: Json
}

/** A piece that was handed in, as it stands in lists. `student`: their id in the class. */
export interface HandedPiece {
  student: string
  item: Item
  handed: Handed
  mark: Mark | null
}

/** `changed`: it has a mark, and another content was handed in since. */
export type Standing = 'unmarked' | 'marked' | 'changed'

export const standingOf = ({ handed, mark }: Pick<HandedPiece, 'handed' | 'mark'>): Standing =>
  mark === null ? 'unmarked' : mark.of === handed.n ? 'marked' : 'changed'

/** For an instructor: all who are on the list, and all that they handed in. Drafts are their writers' alone. */
export interface ClassWork {
  title: string
  /** False once the class has ended. Work is taken and marked all the same. */
  open: boolean
  students: readonly { id: string; name: string }[]
  pieces: readonly HandedPiece[]
  /** The homework that was set, the oldest first. */
  exercises: readonly Exercise[]
}

/** For an instructor: one piece with what was handed in. */
export interface ReadPiece extends HandedPiece {
  content: Json
}

/** A student's own piece, as it stands in lists. */
export interface OwnHead {
  item: Item
  /** Counts the student's writes; 0: there was none. */
  revision: number
  /** Whether something was written since the latest hand-in, or without one. */
  hasDraft: boolean
  handed: Handed | null
  mark: Mark | null
}

/** `content`: the draft, or without one what was handed in; null when there is neither. */
export interface OwnPiece extends OwnHead {
  content: Json
}

/** For a student: who they are in the class, and their pieces. */
export interface OwnWork {
  title: string
  open: boolean
  student: { id: string; name: string }
  /** Rounds that the class has begun. */
  round: number
  exercises: readonly Exercise[]
  pieces: readonly OwnHead[]
}

/**
 * A student's write. `base`: the revision that the page has seen last. `writer` names the page, and `count` numbers its
 * writes: so one that is sent again is applied once, and a page that missed an answer is not taken for another one.
 */
export interface Write {
  base: number
  writer: string
  count: number
  content: Json
  /** False: it is a draft. */
  handIn: boolean
}

/** `kept`: it is on disk. `newer`: another page has written since `base`; nothing was changed, and this is there. */
export type Written = { outcome: 'kept'; piece: OwnHead } | { outcome: 'newer'; piece: OwnPiece }

/** An instructor's mark for hand-in number `of`; `level` null takes the mark back. */
export interface WantedMark {
  of: number
  level: MarkLevel | null
  line: string
}

/** `changed`: another content was handed in meanwhile, and nothing was marked. */
export interface Marked {
  outcome: 'kept' | 'changed'
  piece: HandedPiece
}

/** What an instructor puts in: for a student's id, or for a name, which is put on the list if it is not there. */
export interface PutIn {
  who: { student: string } | { name: string }
  content: Json
}

/** A place on the list of a class, and the token that opens it. */
export interface GivenSeat {
  student: { id: string; name: string }
  token: string
}
