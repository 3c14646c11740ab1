/** What the server says of how long it keeps a class. */

/** `GET /api/privacy`: days after its last use when a class is deleted, and one in which work was handed in. */
export interface ServerKeeps {
  keepDays: number
  keepWorkDays: number
}

/** How long a class is to be kept: as long as any other, a year from when it was chosen, or without end. */
export const KEEPS = ['usual', 'year', 'always'] as const
export type Keep = (typeof KEEPS)[number]

/**
 * `GET /api/classes/CODE/keeping` with the host's key. `PUT` there with `{ keep }` chooses, and `POST
 * /api/classes/CODE/back` brings a class back that was deleted by date; both are answered with the same.
 */
export interface ClassKeeping {
  /** Of the server's two numbers the one that holds for this class. */
  keepDays: number
  keep: Keep
  /** When the class is deleted if nobody uses it until then, in ms since 1970; null: never by itself. */
  deletedAtMs: number | null
  /** It was deleted by then and can be brought back until this moment, in ms since 1970; null: it is not deleted. */
  backUntilMs: number | null
  /** The date that the server's clock says and that nobody believes, and when it last ran; null: nothing is doubted. */
  doubt: { saysMs: number; ranMs: number } | null
  /** Whether it has names still. */
  named: boolean
  open: boolean
}
