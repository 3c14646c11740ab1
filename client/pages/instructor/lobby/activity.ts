// What the instructor has chosen to run, before it starts. The server learns of a lesson only when it begins.

import { signal } from '@preact/signals'
import type { CuePosition, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { cueAt, cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { texts } from '#text/instructor'
import type { SessionProps } from '../state/session.ts'
import { savedLessons } from '../lesson/saved-lessons.ts'
import { startLesson } from '../lesson/start-lesson.tsx'
import type { LobbyView } from '../../../room/lobby-view.ts'

const BUILT_IN_ACTIVITIES = ['first', 'mission', 'single'] as const
export type Activity = (typeof BUILT_IN_ACTIVITIES)[number] | 'prepared'

const choice = signal<Activity | null>(null)

/** Returns the instructor's latest saved version of a built-in lesson, or else that lesson. */
const ownVersionOf = (plan: LessonPlan): LessonPlan =>
  savedLessons.value.find(saved => saved.ready === plan.ready && missionIdsOf(saved)[0] === plan.mission.missionId) ??
  plan

export function chooseActivity(activity: Activity): void {
  choice.value = activity
}

/** Returns the activity that runs the lesson which was saved last, in a class that has yet to play. */
function activityOfPrepared(lobby: LobbyView): Activity | undefined {
  const [prepared] = savedLessons.value
  if (prepared === undefined || lobby.round > 0) return undefined
  return BUILT_IN_ACTIVITIES.find(activity => planOf(activity, lobby) === prepared) ?? 'prepared'
}

export const activitiesOf = (lobby: LobbyView): readonly Activity[] =>
  activityOfPrepared(lobby) === 'prepared' ? ['prepared', ...BUILT_IN_ACTIVITIES] : BUILT_IN_ACTIVITIES

/**
 * Returns the instructor's choice. The default is the prepared lesson or else the first, unless the class has played
 * or is a trial.
 */
export function chosenActivity(lobby: LobbyView): Activity {
  if (choice.value !== null && activitiesOf(lobby).includes(choice.value)) return choice.value
  return lobby.round === 0 && !lobby.isInTrial ? (activityOfPrepared(lobby) ?? 'first') : 'single'
}

/** Returns the lesson plan of an activity, or null for a single round. */
export function planOf(activity: Activity, lobby: LobbyView): LessonPlan | null {
  if (activity === 'single') return null
  if (activity === 'prepared') return savedLessons.value[0] ?? null
  // A stored class may name a mission that this version lacks.
  const isFirst = activity === 'first' || findTopic(lobby.missionId) === undefined
  return ownVersionOf(isFirst ? firstLesson : missionLesson(lobby.missionId))
}

export const chosenPlan = (lobby: LobbyView): LessonPlan | null => planOf(chosenActivity(lobby), lobby)

/** Returns the lesson that is chosen or has just started, while the class is still in the lobby. */
const lessonInLobby = ({ session, lobby }: SessionProps): LessonPlan | null =>
  lobby.phase === 'lobby' && (session.runningPlan.value?.at.step ?? 0) === 0
    ? (session.runningPlan.value?.plan ?? chosenPlan(lobby))
    : null

/** Chooses a single round for a setting that a lesson would override, and says so if that replaces a lesson. */
export function switchToSingleRound({ session, lobby }: SessionProps): void {
  if (lessonInLobby({ session, lobby }) !== null) session.showNotice(texts.activities.switched)
  chooseActivity('single')
}

export const cueAfterJoining = (plan: LessonPlan): CuePosition | undefined =>
  cuePositionsOf(plan).find(position => cueAt(plan, position)?.kind !== 'code')

/** Starts the chosen activity at its puzzle or briefing. The lobby has already done the step in which students join. */
export async function startActivity({ session, lobby }: SessionProps): Promise<void> {
  const plan = chosenPlan(lobby)
  if (plan === null) return void session.command({ kind: 'brief' })
  const afterJoining = cueAfterJoining(plan)
  if ((await startLesson(session, plan)) === 'started' && afterJoining !== undefined)
    await session.command({ kind: 'session-go', ...afterJoining })
}
