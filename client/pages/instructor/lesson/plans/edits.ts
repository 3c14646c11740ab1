// Immutable edits to the draft of a lesson. Each returns the new draft, in which the affected entry is selected.

import { DEFAULT_BOT_SETUP } from '#shared/classroom/bot-setup.ts'
import { ROUND_MINUTES_DEFAULT } from '#shared/classroom/round-length.ts'
import { CUES_MAX, SHEET_MINUTES_DEFAULT, STEP_MINUTES_MAX } from '#shared/classroom/lesson/plan.ts'
import type { Cue, CueOrigins, LessonPlan, LessonStep } from '#shared/classroom/lesson/plan.ts'
import { cueAt, cuePositionsOf, isOwnMaterial, reviewsRound } from '#shared/lesson/plans/cues.ts'
import { stepOfQuestion, stepsOfRound } from '#shared/lesson/plans/own-lesson.ts'
import { screensStep } from '#shared/lesson/plans/presets.ts'
import { PUZZLE_MINUTES } from '#shared/lesson/plans/puzzle-step.ts'
import { findTopic, lacksMission } from '#shared/lesson/topics.ts'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { splitDeck } from '#shared/lesson/markup/deck.ts'
import { scanMarkup } from '#shared/lesson/markup/syntax.ts'
import { clamp } from '#shared/util/arithmetic.ts'
import type { DraftCue, LessonDraft } from '../../../../storage/lesson-drafts.ts'
import { EMPTY_QUESTION, withoutEmptyOptions } from '../material/parts.tsx'

const PUZZLE_DEFAULT = 'stale-read'
const BOTS_MINUTES = 4
const KINDS_WITH_OWN_STEP: readonly Cue['kind'][] = ['round', 'puzzle', 'screens', 'demo']
const STEP_KIND_OF_CUE: { readonly [Kind in Cue['kind']]?: LessonStep['kind'] } = {
  code: 'orient',
  rules: 'brief',
  result: 'debrief',
  home: 'slack',
}

/** Starts a draft of `base` under the given title. */
export function createDraft(base: LessonPlan, title: string, selected: LessonDraft['selected']): LessonDraft {
  let origin = 0
  const steps = base.steps.map(step => ({ ...step, cues: step.cues.map(cue => ({ ...cue, origin: origin++ })) }))
  return { base, plan: { ...base, title, steps }, selected }
}

export const originsOf = ({ plan }: LessonDraft): CueOrigins =>
  plan.steps.flatMap(({ cues }) => cues.map(({ origin }: DraftCue) => origin ?? null))

/** Returns the plan of a draft, which may be invalid. */
export function planOfDraft({ plan }: LessonDraft): LessonPlan {
  const finish = ({ origin: _origin, ...cue }: DraftCue): Cue =>
    cue.kind === 'question' ? withoutEmptyOptions(cue) : cue
  return { ...plan, steps: plan.steps.map(step => ({ ...step, cues: step.cues.map(finish) })) }
}

export const withSteps = (
  draft: LessonDraft,
  steps: readonly LessonStep[],
  selected = draft.selected,
): LessonDraft => ({
  ...draft,
  plan: { ...draft.plan, steps },
  selected,
})

const withAddedMinutes = (step: LessonStep, added: number): LessonStep => ({
  ...step,
  minutes: clamp(step.minutes + added, 1, STEP_MINUTES_MAX),
})

/** Replaces the cues of a step, which gains or loses a minute with each of the instructor's slides and questions. */
const withCues = (step: LessonStep, cues: readonly Cue[]): LessonStep =>
  withAddedMinutes({ ...step, cues }, cues.filter(isOwnMaterial).length - step.cues.filter(isOwnMaterial).length)

/** Returns the steps that a cue has to itself. A round comes with its debrief, and Compare screens with both parts. */
function stepsOfCue(cue: Cue): LessonStep[] {
  switch (cue.kind) {
    case 'round':
      return stepsOfRound(cue)
    case 'question':
      return [stepOfQuestion(cue)]
    case 'screens':
      return [screensStep]
    case 'puzzle':
      return [{ kind: 'puzzle', minutes: PUZZLE_MINUTES, cues: [cue] }]
    case 'demo':
      return [{ kind: 'demo', minutes: BOTS_MINUTES, cues: [cue] }]
    case 'sheet':
      return [{ kind: 'worksheet', minutes: cue.minutes, cues: [cue] }]
    default:
      return [{ kind: STEP_KIND_OF_CUE[cue.kind] ?? 'concepts', minutes: 1, cues: [cue] }]
  }
}

/** Adds the steps of a cue after the selected step. Nothing but a review comes between a round and its debrief. */
function addSteps(draft: LessonDraft, cue: Cue): LessonDraft {
  const { steps } = draft.plan
  let step = draft.selected.step + 1
  while (!reviewsRound(cue) && steps[step]?.cues.every(reviewsRound) === true) step++
  return withSteps(draft, steps.toSpliced(step, 0, ...stepsOfCue(cue)), { step, cue: 0 })
}

/**
 * Adds a cue after the selected entry, as a step of its own. It joins the selected step instead if one of that step's
 * several cues is selected, or if a slide follows a slide.
 */
export function addCue(draft: LessonDraft, added: Cue): LessonDraft {
  const { steps } = draft.plan
  const { step, cue } = draft.selected
  const current = steps[step]
  if (current === undefined || cue === undefined || KINDS_WITH_OWN_STEP.includes(added.kind))
    return addSteps(draft, added)
  const continuesSlides = added.kind === 'text' && current.cues[cue]?.kind === 'text'
  if (current.cues.length === 1 && !continuesSlides) return addSteps(draft, added)
  const changed = withCues(current, current.cues.toSpliced(cue + 1, 0, added))
  return withSteps(draft, steps.with(step, changed), { step, cue: cue + 1 })
}

/** Replaces the selected cue. The step grows and shrinks with a round or worksheet in it. */
export function replaceSelected(draft: LessonDraft, next: Cue): LessonDraft {
  const { steps } = draft.plan
  const { step, cue = -1 } = draft.selected
  const current = steps[step]
  const before = current?.cues[cue]
  if (current === undefined || before === undefined) return draft
  const addedMinutes = 'minutes' in before && 'minutes' in next ? Math.round(next.minutes - before.minutes) : 0
  const changed = withAddedMinutes({ ...current, cues: current.cues.with(cue, next) }, addedMinutes)
  return withSteps(draft, steps.with(step, changed))
}

/** Selects a step's only cue in place of the step, because they share a row. */
export function withRowSelected(draft: LessonDraft): LessonDraft {
  const { step } = draft.selected
  return draft.plan.steps[step]?.cues.length === 1 ? { ...draft, selected: { step, cue: 0 } } : draft
}

const isEmpty = ({ title, markdown }: TextSlide): boolean => title === '' && markdown === ''

/**
 * Replaces the selected slide with those of a deck, and selects the first, or else an empty last one. Cues for which
 * the step has no room go into new steps.
 */
export function replaceWithDeck(draft: LessonDraft, [first, ...others]: readonly TextSlide[]): LessonDraft {
  const { steps } = draft.plan
  const { step, cue = -1 } = draft.selected
  const current = steps[step]
  if (current === undefined || first === undefined) return draft
  const cues = current.cues.toSpliced(cue, 1, { ...current.cues[cue], ...first }, ...others)
  const filled = [withCues(current, cues.splice(0, CUES_MAX))]
  while (cues.length > 0) filled.push(withCues({ kind: 'concepts', minutes: 0, cues: [] }, cues.splice(0, CUES_MAX)))
  const index = others.some(isEmpty) ? cue + others.length : cue
  const selected = { step: step + Math.floor(index / CUES_MAX), cue: index % CUES_MAX }
  return withSteps(draft, steps.toSpliced(step, 1, ...filled), selected)
}

/**
 * Splits the slides that still have a separator, such as those of a file. One that has hidden slides stays whole, since
 * its author would not be told of their loss.
 */
export function splitAllDecks(draft: LessonDraft): LessonDraft {
  let result = draft
  // From the end, so that the positions that are still to come do not shift.
  for (const selected of cuePositionsOf(draft.plan).toReversed()) {
    const cue = cueAt(draft.plan, selected)
    if (cue?.kind !== 'text' || !scanMarkup(cue.markdown).some(({ kind }) => kind === 'separator')) continue
    const deck = splitDeck(cue)
    if (deck?.hiddenCount === 0)
      result = replaceWithDeck(
        { ...result, selected },
        deck.slides.filter(slide => !isEmpty(slide)),
      )
  }
  return result
}

/** Returns the number of steps that belong together from `first` on: a round and its reviews, or else one. */
function blockLengthAt(steps: readonly LessonStep[], first: number): number {
  let length = 1
  if (steps[first]?.cues.at(-1)?.kind === 'round') while (steps[first + length]?.cues.every(reviewsRound)) length++
  return length
}

/** Removes the selected step or cue. A step is removed with its last cue, and a round with the steps that review it. */
export function removeSelected(draft: LessonDraft): LessonDraft {
  const { steps } = draft.plan
  const { step, cue } = draft.selected
  const current = steps[step]
  if (cue === undefined || current === undefined || current.cues.length === 1)
    return withSteps(draft, steps.toSpliced(step, blockLengthAt(steps, step)), { step: Math.max(0, step - 1) })
  const changed = withCues(current, current.cues.toSpliced(cue, 1))
  return withSteps(draft, steps.with(step, changed), { step, cue: Math.max(0, cue - 1) })
}

/** Moves the selected step past its neighbour. A round takes its reviews along, and passes those of another round. */
function moveStep(draft: LessonDraft, direction: 1 | -1): LessonDraft {
  const { steps } = draft.plan
  const { step } = draft.selected
  const length = blockLengthAt(steps, step)
  const others = steps.toSpliced(step, length)
  const isRound = steps[step]?.cues.at(-1)?.kind === 'round'
  let target = step + direction
  while (isRound && others[target]?.cues.every(reviewsRound) === true) target += direction
  if (target < 0 || target > others.length) return draft
  const moved = others.toSpliced(target, 0, ...steps.slice(step, step + length))
  return withSteps(draft, moved, { ...draft.selected, step: target })
}

/**
 * Moves the selected step or cue earlier (-1) or later (1), if there is room. A cue at the edge of its step enters the
 * neighbouring step, and the only cue of a step moves with it.
 */
export function moveSelected(draft: LessonDraft, direction: 1 | -1): LessonDraft {
  const { steps } = draft.plan
  const { step, cue = -1 } = draft.selected
  const current = steps[step]
  if (current === undefined) return draft
  const moved = current.cues[cue]
  const passed = current.cues[cue + direction]
  if (moved !== undefined && passed !== undefined) {
    const cues = current.cues.with(cue, passed).with(cue + direction, moved)
    return withSteps(draft, steps.with(step, { ...current, cues }), { step, cue: cue + direction })
  }
  const target = step + direction
  const neighbour = steps[target]
  if (neighbour === undefined) return draft
  if (moved === undefined || current.cues.length === 1) return moveStep(draft, direction)
  const index = direction === 1 ? 0 : neighbour.cues.length
  const entered = withCues(neighbour, neighbour.cues.toSpliced(index, 0, moved))
  return withSteps(draft, removeSelected(draft).plan.steps.with(target, entered), { step: target, cue: index })
}

/** Returns a cue (one item of a step, such as a card or a round) of this kind, with the defaults for a mission. */
export function newCue(kind: Cue['kind'], missionId = ''): Cue {
  switch (kind) {
    case 'text':
      return { kind, title: '', markdown: '' }
    case 'question':
      return EMPTY_QUESTION
    case 'card':
      return { kind, card: 'definition' }
    case 'sheet':
      return { kind, sheet: findTopic(missionId)?.sheet ?? 'reflection', minutes: SHEET_MINUTES_DEFAULT }
    case 'puzzle':
      return { kind, puzzle: findTopic(missionId)?.lessonPuzzle ?? PUZZLE_DEFAULT }
    case 'demo':
      return lacksMission(missionId) ? { kind, bots: DEFAULT_BOT_SETUP } : { kind }
    case 'round':
      return {
        kind,
        minutes: ROUND_MINUTES_DEFAULT,
        missionId: lacksMission(missionId) ? DEFAULT_BOT_SETUP.missionId : missionId,
      }
    case 'screens':
      return { kind, part: 'question' }
    case 'result':
      return { kind, part: 'chart' }
    case 'home':
      return { kind, sheets: [] }
    default:
      return { kind }
  }
}
