// Immutable edits to the draft of a lesson. Each returns the new draft, in which the affected entry is selected.

import { ROUND_MINUTES_DEFAULT } from '#shared/classroom/round-length.ts'
import { CUES_MAX, SHEET_MINUTES_DEFAULT, STEP_MINUTES_MAX, STEPS_MAX } from '#shared/classroom/lesson/plan.ts'
import type { Cue, CueOrigins, LessonPlan, LessonStep } from '#shared/classroom/lesson/plan.ts'
import { cueAt, cuePositionsOf, isOwnMaterial } from '#shared/lesson/plans/cues.ts'
import { screensStep } from '#shared/lesson/plans/presets.ts'
import { PUZZLE_MINUTES } from '#shared/lesson/plans/puzzle-step.ts'
import { findTopic, lacksMission } from '#shared/lesson/topics.ts'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { splitDeck } from '#shared/lesson/markup/deck.ts'
import { scanMarkup } from '#shared/lesson/markup/syntax.ts'
import type { DraftCue, LessonDraft } from '../../../../storage/lesson-drafts.ts'
import { DEFAULT_SETUP } from '../../../bots/address.ts'
import { EMPTY_QUESTION, withoutEmptyOptions } from '../material/parts.tsx'

const PUZZLE_DEFAULT = 'stale-read'
const BOTS_MINUTES = 4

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

/** Replaces the cues of a step, which gains or loses a minute with each of the instructor's slides and questions. */
function withCues(step: LessonStep, cues: readonly Cue[]): LessonStep {
  const minutes = step.minutes + cues.filter(isOwnMaterial).length - step.cues.filter(isOwnMaterial).length
  return { ...step, cues, minutes: Math.min(STEP_MINUTES_MAX, Math.max(1, minutes)) }
}

/** Adds a step for a cue after the selected step. Compare screens comes with both of its parts. */
export function addStep(draft: LessonDraft, cue: Cue): LessonDraft {
  const step = draft.selected.step + 1
  const added: LessonStep =
    cue.kind === 'puzzle'
      ? { kind: 'puzzle', minutes: PUZZLE_MINUTES, cues: [cue] }
      : cue.kind === 'screens'
        ? screensStep
        : cue.kind === 'demo'
          ? { kind: 'demo', minutes: BOTS_MINUTES, cues: [cue] }
          : { kind: 'concepts', minutes: 1, cues: [cue] }
  const steps = draft.plan.steps.toSpliced(step, 0, added)
  return withSteps(draft, steps, { step, cue: 0 })
}

/**
 * Adds a cue after the selected one, or at the start of the selected step. A puzzle, Compare screens and a cluster of
 * bots get a step of their own.
 */
export function addCue(draft: LessonDraft, added: Cue): LessonDraft {
  const { steps } = draft.plan
  const { step, cue = -1 } = draft.selected
  const current = steps[step]
  // What follows the class code is no part of joining.
  const isAfterJoining = current?.cues[cue]?.kind === 'code' && cue === current.cues.length - 1
  const needsStep = isAfterJoining || ['puzzle', 'screens', 'demo'].includes(added.kind)
  if (current === undefined || (needsStep && steps.length < STEPS_MAX)) return addStep(draft, added)
  const changed = withCues(current, current.cues.toSpliced(cue + 1, 0, added))
  return withSteps(draft, steps.with(step, changed), { step, cue: cue + 1 })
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

/** Removes the selected step or cue. A step is removed with its last cue. */
export function removeSelected(draft: LessonDraft): LessonDraft {
  const { steps } = draft.plan
  const { step, cue } = draft.selected
  const current = steps[step]
  if (cue === undefined || current === undefined || current.cues.length === 1)
    return withSteps(draft, steps.toSpliced(step, 1), { step: Math.max(0, step - 1) })
  const changed = withCues(current, current.cues.toSpliced(cue, 1))
  return withSteps(draft, steps.with(step, changed), { step, cue: Math.max(0, cue - 1) })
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
  if (moved === undefined || current.cues.length === 1)
    return withSteps(draft, steps.with(step, neighbour).with(target, current), { ...draft.selected, step: target })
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
      return { kind, sheet: 'reflection', minutes: SHEET_MINUTES_DEFAULT }
    case 'puzzle':
      return { kind, puzzle: findTopic(missionId)?.lessonPuzzle ?? PUZZLE_DEFAULT }
    case 'demo':
      return lacksMission(missionId) ? { kind, bots: DEFAULT_SETUP } : { kind }
    case 'round':
      return { kind, minutes: ROUND_MINUTES_DEFAULT }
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

/** Sets a round cue's start position, or clears it if undefined. Returns other cues unchanged. */
export function withStartPosition(cue: Cue, position: string | undefined): Cue {
  if (cue.kind !== 'round') return cue
  const { position: _before, ...round } = cue
  return position === undefined ? round : { ...round, position }
}
