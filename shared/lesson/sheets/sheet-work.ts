import { z } from 'zod'
import { isFilledBy, SHEET_IDS } from './ids.ts'
import type { SheetId } from './ids.ts'
import { sheetOf } from './registry.ts'
import { nodeId, typed, whole } from './shapes.ts'
import { RUBRIC_LEVELS } from './worksheet.ts'
import type { Count, OwnRound, RubricLevel } from './worksheet.ts'

/** Maximum length of a worksheet's JSON in characters, regardless of what its schemas allow. */
export const SHEET_CHARS_MAX = 16_000
const NAME_CHARS_MAX = 64

const originShape = z.strictObject({
  mission: typed(NAME_CHARS_MAX),
  /** The server's id of the recording. Null for a round played in the browser. */
  recording: z
    .string()
    .regex(/^[\w-]{1,64}$/)
    .nullable(),
  cluster: typed(NAME_CHARS_MAX),
  round: whole(1_000_000),
  node: nodeId,
})
/** The round that a sheet is about, and the student's node in it. */
export type Origin = z.infer<typeof originShape>

/**
 * A worksheet as it is saved and submitted. It includes the prefill, so later rounds do not change it and the
 * instructor sees what the student saw. `origin` is null if the prefill is example data.
 */
export interface SheetWork {
  sheet: SheetId
  from: Origin | null
  given: unknown
  answers: unknown
}

/**
 * Creates a blank worksheet, prefilled from `round`. Falls back to example data if the round is missing, of an
 * unsuitable mission, or lacks material. `recording` is the round's id on the server.
 */
export function beginWork(id: SheetId, round: OwnRound | null = null, recording: string | null = null): SheetWork {
  const sheet = sheetOf(id)
  const given = round !== null && isFilledBy(id, round.header.scenario) ? sheet.given(round) : null
  if (round === null || given === null) {
    const ready = sheet.practiceGiven ?? sheet.exampleGiven
    return { sheet: id, from: null, given: ready, answers: sheet.blank(ready) }
  }
  const { header, node } = round
  const cluster = header.cluster.slice(0, NAME_CHARS_MAX)
  return {
    sheet: id,
    from: { mission: header.scenario, recording, cluster, round: header.round, node },
    given,
    answers: sheet.blank(given),
  }
}

/** Returns true if the answers are untouched. */
export const isBlank = ({ sheet, given, answers }: SheetWork): boolean =>
  JSON.stringify(answers) === JSON.stringify(sheetOf(sheet).blank(given))

const frameShape = z.strictObject({
  sheet: z.enum(SHEET_IDS),
  from: originShape.nullable(),
  given: z.unknown(),
  answers: z.unknown(),
})

export type ReadWork = { ok: true; work: SheetWork } | { ok: false; error: string }

function refused(part: string, { issues: [first] }: z.ZodError): ReadWork {
  const place = [part, ...(first?.path ?? []).map(String)].join('.')
  return { ok: false, error: `This is no worksheet: ${place}: ${first?.message ?? ''}`.slice(0, 200) }
}

/** Validates an untrusted worksheet, given as parsed JSON. `error` names the first invalid field. Never throws. */
export function readWork(value: unknown): ReadWork {
  const frame = frameShape.safeParse(value)
  if (!frame.success) return refused('work', frame.error)
  const { givenShape, answersShape } = sheetOf(frame.data.sheet)
  const given = givenShape.safeParse(frame.data.given)
  const answers = answersShape.safeParse(frame.data.answers)
  if (!given.success) return refused('given', given.error)
  if (!answers.success) return refused('answers', answers.error)
  const work = { ...frame.data, given: given.data, answers: answers.data }
  return JSON.stringify(work).length > SHEET_CHARS_MAX
    ? { ok: false, error: `This is too long for a worksheet: expected at most ${SHEET_CHARS_MAX} characters.` }
    : { ok: true, work }
}

/** Evaluates the criteria that students can see. */
export const countsOf = ({ sheet, given, answers }: SheetWork): Count[] => sheetOf(sheet).count(given, answers)

/** Evaluates all criteria for graders, including correctness if the worksheet has a unique solution. */
export const markersCountsOf = (work: SheetWork): Count[] => [
  ...countsOf(work),
  ...(sheetOf(work.sheet).check?.(work.given, work.answers) ?? []),
]

/**
 * Returns the highest level that the criteria do not rule out, or null if the minimum is unmet. This is not a grade.
 */
export function levelWithinReach(counts: readonly Count[]): RubricLevel | null {
  const lacking = RUBRIC_LEVELS.findIndex(level => counts.some(count => count.level === level && !count.isMet))
  return lacking < 0 ? 'excellent' : (RUBRIC_LEVELS[lacking - 1] ?? null)
}
