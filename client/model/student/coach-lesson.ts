// One lesson of the coach, without its screen: the situation, the student's attempts, and what the board shows.

import { correctAnswerTo } from '#shared/analysis/decisions/correct-answer.ts'
import { actionsOf, agreesWith, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { COACH_LEVEL, createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import type { ScriptedNode } from '#shared/analysis/scripted-node.ts'
import { renameBoard, renameNodes } from '#shared/describe/rename-nodes.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Board, BoardMark, Handle, PartialAction } from '#shared/sim/model/view/board.ts'
import type {
  BoardContext,
  DecisionOption,
  CoachLesson,
  Explanation,
  ScriptStep,
  Situation,
} from '#shared/sim/model/view/play.ts'
import { mapValues } from '#shared/util/map-values.ts'

/** How long the board shows a step that sends or delivers something, and any other step. */
const MESSAGE_STEP_MS = 800
const QUIET_STEP_MS = 250

/** The student's place in the coming round. */
export interface CoachedSeat {
  ownNode: NodeId
  role: string | undefined
}

/**
 * A lesson whose script has run up to its situation. The text of `lesson` and `situation` calls the student's node
 * `ownNode`, but in states and actions it is A.
 */
export interface PreparedLesson {
  mission: Mission
  ownNode: NodeId
  lesson: CoachLesson
  node: ScriptedNode
  situation: Situation
  /** What the right option does. Null if it is to wait. */
  rightAction: PartialAction | null
  /** The node after the right option, and after each step of the sequel. */
  frames: readonly { node: ScriptedNode; durationMs: number }[]
}

export interface LessonProgress {
  /** The student's wrong picks, which the coach has undone, with the latest last. */
  wrongPickIds: readonly string[]
  /** The frame of the sequel that is shown. Null before the right pick, and the number of frames after the last. */
  frameIndex: number | null
}

export const NO_PROGRESS: LessonProgress = { wrongPickIds: [], frameIndex: null }

/** Returns the action of the right option, or null for waiting. Of nested options it takes the one that a bot would. */
function rightActionOf(
  mission: Mission,
  { self }: ScriptedNode,
  situation: Situation,
  id: string,
): PartialAction | null {
  const options = situation.options.filter(option => option.id === id)
  const actions = actionsOf(options)
  return (
    (actions.length > 1 ? correctAnswerTo(mission, COACH_LEVEL, self, { ...situation, options }) : actions[0]) ?? null
  )
}

function renameLesson(lesson: CoachLesson, ownNode: NodeId): CoachLesson {
  const rename = <T extends Explanation>(explanation: T): T => ({
    ...explanation,
    title: renameNodes(explanation.title, ownNode),
    text: renameNodes(explanation.text, ownNode),
  })
  return {
    ...lesson,
    ...(lesson.introduction && { introduction: rename(lesson.introduction) }),
    success: rename(lesson.success),
    otherOptions: mapValues(lesson.otherOptions, rename),
  }
}

const renameSituation = (situation: Situation, ownNode: NodeId): Situation => ({
  ...situation,
  facts: renameNodes(situation.facts, ownNode),
  rule: renameNodes(situation.rule, ownNode),
  options: situation.options.map(option => ({
    ...option,
    label: renameNodes(option.label, ownNode),
    ...(option.note !== undefined && { note: renameNodes(option.note, ownNode) }),
  })),
})

/** Runs a lesson's script and the student's `drafts`, and computes what follows the right option. */
export function prepareCoachLesson(
  mission: Mission,
  { ownNode, role }: CoachedSeat,
  lesson: CoachLesson,
  drafts: readonly PartialAction[] = [],
): PreparedLesson {
  const node = runScript(mission, createScriptedNode(mission, role), [
    ...lesson.script,
    ...drafts.map(act => ({ act })),
  ])
  const situation = situationsOf(mission, COACH_LEVEL, node.self)[0] ?? fail('a lesson leads to a situation')
  const rightAction = rightActionOf(mission, node, situation, lesson.rightOption)
  const rightSteps: ScriptStep[] = rightAction === null ? [] : [{ act: rightAction }]
  let latest = node
  const frames = [rightSteps, ...lesson.sequel.map(step => [step])].map(steps => {
    latest = runScript(mission, latest, steps)
    return { node: latest, durationMs: latest.events.length > 0 ? MESSAGE_STEP_MS : QUIET_STEP_MS }
  })
  return {
    mission,
    ownNode,
    lesson: renameLesson(lesson, ownNode),
    node,
    situation: renameSituation(situation, ownNode),
    rightAction,
    frames,
  }
}

/** Returns the progress after the student has picked an option. */
export function pickOption({ lesson }: PreparedLesson, progress: LessonProgress, id: string): LessonProgress {
  if (progress.frameIndex !== null || progress.wrongPickIds.includes(id)) return progress
  return id === lesson.rightOption
    ? { ...progress, frameIndex: 0 }
    : { ...progress, wrongPickIds: [...progress.wrongPickIds, id] }
}

/** Returns the option that a handle's action is a shortcut for, if the card has one. */
export const optionOf = ({ options }: Situation, action: PartialAction): DecisionOption | undefined =>
  options.find(option => actionsOf([option]).some(offered => agreesWith(offered, action)))

/** Returns a handle without the actions that are not offered, or undefined if nothing is left of it. */
function restrictHandle(handle: Handle, isOffered: (action: PartialAction) => boolean): Handle | undefined {
  switch (handle.kind) {
    case 'explore':
      return handle
    case 'act':
      return isOffered(handle.action) ? handle : undefined
    case 'slide': {
      const { sets, ...exploring } = handle
      return sets !== undefined && isOffered(sets.action) ? handle : exploring
    }
    case 'drag': {
      const targets = handle.targets.filter(({ action }) => isOffered(action))
      return targets.length === 0 ? undefined : { ...handle, targets }
    }
  }
}

function drawUnrestricted(
  { mission, lesson, node, situation, frames }: PreparedLesson,
  { wrongPickIds, frameIndex }: LessonProgress,
  view: Pick<BoardContext, 'size' | 'explored'>,
): Board {
  const drawNode = ({ self }: ScriptedNode): Board => {
    const situations = situationsOf(mission, COACH_LEVEL, self)
    const current = situations.find(({ key }) => key === situation.key) ?? situations[0] ?? null
    return mission.play.board(self, { ...view, situation: current, names: {} })
  }
  if (frameIndex !== null) return drawNode(frames[Math.min(frameIndex, frames.length - 1)]?.node ?? node)
  const wrongPickId = wrongPickIds.at(-1)
  if (wrongPickId === undefined || lesson.otherOptions[wrongPickId]?.isDetour) return drawNode(node)
  return lesson.drawRisk(node.self, { ...view, situation, names: {} }, wrongPickId)
}

/**
 * Returns the board of a lesson: the situation, the risk of a wrong option, or the sequel. Its handles can explore, but
 * they perform only drafts and options that are still open, since the lesson explains no other action.
 */
export function drawLesson(
  prepared: PreparedLesson,
  progress: LessonProgress,
  view: Pick<BoardContext, 'size' | 'explored'>,
): Board {
  const board = renameBoard(drawUnrestricted(prepared, progress, view), prepared.ownNode)
  const isOffered = (action: PartialAction): boolean => {
    if (action.kind === prepared.lesson.draftKind) return progress.frameIndex === null
    const option = optionOf(prepared.situation, action)
    // The lesson's text and sequel are about one target of the right option.
    const { lesson, rightAction } = prepared
    if (option?.id === lesson.rightOption && rightAction !== null && !agreesWith(action, rightAction)) return false
    return option !== undefined && pickOption(prepared, progress, option.id) !== progress
  }
  const marks = board.marks.map(({ handle, ...mark }): BoardMark => {
    const restricted = handle && restrictHandle(handle, isOffered)
    return restricted === undefined ? mark : { ...mark, handle: restricted }
  })
  return { ...board, marks }
}
