import { missions } from '#platform'
import { admissionOf } from '#shared/classroom/admission.ts'
import { roundMinutesOf } from '#shared/classroom/round-length.ts'
import { formClusters } from '#shared/classroom/form-clusters.ts'
import { findWaitingStudents, studentsToSeat } from '#shared/classroom/seats.ts'
import { tablesOf } from '#shared/classroom/tables.ts'
import { isInTrial } from '#shared/classroom/trial-student.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { nameInGame } from '#shared/classroom/students.ts'
import type { ClassRecord, SeatedCluster } from '#shared/classroom/class-record.ts'
import { STAND_IN_S_DEFAULT } from '#shared/classroom/limits.ts'
import { isCounted, isTrialRound } from '#shared/classroom/counted-rounds.ts'
import { isPracticeRound, roundNumberOf } from '#shared/classroom/practice.ts'
import { isPracticeNext } from '#shared/lesson/plans/cues.ts'
import { isBetweenLessons } from '#shared/lesson/plans/ending.ts'
import type { ActiveSlide } from '#shared/classroom/lesson/slides.ts'
import {
  LobbyCluster,
  LobbyParameter,
  LobbyPauseReason,
  LobbySeat,
  LobbySlide,
  LobbyStudent,
  LobbyTrend,
  LobbyTrendRound,
} from '#shared/wire/lobby.ts'
import type { Lobby } from '#shared/wire/lobby.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { Roles } from '#shared/sim/model/types.ts'
import { nextSoloRoleSeat } from '#shared/classroom/seatings.ts'
import { nodeIds, nodeCountOf } from '#shared/sim/create-world.ts'
import { slideWithoutNotes } from '#shared/lesson/markup/notes.ts'
import { currentFaultsOf, nextMissionIdOf, shortLessonTopicOf } from '#shared/lesson/plans/rounds.ts'
import type { ClassContext } from './context.ts'
import type { RoundLoader } from './resources/round-loader.ts'

type Dependencies = Pick<ClassContext, 'id' | 'record' | 'round' | 'connectedIds'> & {
  readonly roundLoader: Pick<RoundLoader, 'loadState' | 'simVersions'>
}

/** Returns the lobby's fields, except its child schemas. The lobby is the class's public state, in every phase. */
export function lobbyFields({
  id,
  record,
  round,
  connectedIds,
  roundLoader: { loadState, simVersions },
}: Dependencies) {
  const paused = record.phase === 'round' && (round === null ? loadState !== '' : !round.running)
  return {
    title: record.title,
    code: id,
    phase: record.phase,
    round: record.round,
    roundNumber: roundNumberOf(record, record.round),
    isPractice:
      record.phase === 'round'
        ? isPracticeRound(record, record.round)
        : record.session !== undefined && isPracticeNext(record.session),
    isUncounted: !isCounted(record, roundNumberOf(record, record.round)),
    isTrialRound: isTrialRound(record, roundNumberOf(record, record.round)),
    isBetweenLessons: isBetweenLessons(record),
    isProjectorBlank: record.isProjectorBlank === true,
    missionId: record.setup.missionId,
    shortLessonTopic: (record.session && shortLessonTopicOf(record.session.plan)) ?? '',
    nextMissionId: (record.session && nextMissionIdOf(record.session)) ?? '',
    stage: record.setup.stage ?? '',
    level: record.setup.level,
    clusterSize: record.setup.clusterSize,
    minutes: roundMinutesOf(record.setup),
    position: record.setup.position ?? '',
    // Which plan replaces the mission's stays hidden.
    lacksMissionFaults:
      record.session === undefined ? record.plan !== undefined : currentFaultsOf(record.session) !== 'mission',
    paused,
    loadState,
    recordedSimVersion: simVersions?.recorded ?? 0,
    currentSimVersion: simVersions?.current ?? 0,
    speed: round?.speed ?? 1,
    // Whole seconds are enough, because pages advance the time locally.
    elapsedMs: round === null ? 0 : Math.floor(round.elapsedMs / 1_000) * 1_000,
    durationMs: round?.durationMs ?? record.playing?.durationMs ?? 0,
    here: connectedIds.size,
    isInTrial: connectedIds.size > 0 && isInTrial(record, connectedIds),
    sharedLaptops: record.sharedLaptops === true,
    realNames: record.realNames === true,
    admission: admissionOf(record),
    scoresLive: record.scoresLive === true,
    projectorHidesFaults: record.projectorHidesFaults ?? true,
    standInAfterS: record.standInAfterS ?? STAND_IN_S_DEFAULT,
  }
}

/**
 * Interval between updates when only the elapsed time has changed, in wall-clock ms. Pages advance the time locally, so
 * these updates only correct drift.
 */
const TIME_SYNC_INTERVAL_MS = 10_000

/**
 * Writes the public state of a class into the room's Colyseus schema. Only changed fields are assigned, so only those
 * are sent. `forceTime` updates the elapsed time regardless, for a page that has just joined.
 */
export function writeLobby(lobby: Lobby, context: Dependencies, forceTime = false): void {
  const { record, round, connectedIds } = context
  const { elapsedMs, ...others } = lobbyFields(context)
  const advancedMs = elapsedMs - lobby.elapsedMs
  const isOnlyTimeChanged =
    !others.paused &&
    advancedMs >= 0 &&
    advancedMs < TIME_SYNC_INTERVAL_MS * others.speed &&
    Object.entries(others).every(([name, value]) => lobby[name as keyof typeof others] === value)
  assign(lobby, isOnlyTimeChanged && !forceTime ? others : { ...others, elapsedMs })
  const pauseReason = (others.paused && round?.pauseReason) || undefined
  lobby.pauseReason = childFor(pauseReason, lobby.pauseReason, reason => new LobbyPauseReason(reason))
  const waiting = findWaitingStudents(record, connectedIds).map(({ id, name }) => ({
    student: id,
    name: nameInGame(name),
  }))
  syncList(lobby.waiting, waiting, LobbyStudent, assign)
  const chosen = Object.entries(record.setup.chosen ?? {}).map(([name, value]) => ({ name, value }))
  syncList(lobby.chosen, chosen, LobbyParameter, assign)
  lobby.shown = childFor(record.shown, lobby.shown, toLobbySlide)
  const clusters = lobbyClusters(context)
  const names = new Map(record.students.map(({ id, name }) => [id, name]))
  const tables = tablesOf(record)
  const seated = clusters.flatMap(({ seats }) => seats.filter(student => student !== null))
  const studentsByTable = groupBy(seated, student => tables.get(student))
  syncList(lobby.clusters, clusters, LobbyCluster, (cluster, { name, seats }, index) => {
    assign(cluster, { name })
    const roles = upcomingRoles(record, seats)
    syncList(cluster.seats, seats, LobbySeat, (seat, student, seatIndex) => {
      const isHere = student !== null && connectedIds.has(student)
      const table = tables.get(student ?? '') ?? 0
      assign(seat, {
        node: NODE_IDS[seatIndex] ?? '',
        student: student ?? '',
        name: nameInGame(names.get(student ?? '') ?? ''),
        here: isHere,
        table,
        tableSize: studentsByTable.get(table)?.length ?? 0,
        role: roles[NODE_IDS[seatIndex] ?? ''] ?? '',
        playedBy:
          record.phase === 'round' && round !== null ? round.playedBy(index, seatIndex) : isHere ? 'student' : 'bot',
      })
    })
  })
}

/** The immutable value from which `childFor` made each child schema. */
const sources = new WeakMap<object, object>()

/** Returns the child schema for an optional value: `current` if that was made from it, so that nothing is sent. */
function childFor<Source extends object, Child extends object>(
  source: Source | undefined,
  current: Child | undefined,
  create: (source: Source) => Child,
): Child | undefined {
  if (source === undefined) return undefined
  if (current !== undefined && sources.get(current) === source) return current
  const child = create(source)
  sources.set(child, source)
  return child
}

function toLobbySlide({ slide, sinceMs }: ActiveSlide): LobbySlide {
  const result = new LobbySlide({ sinceMs, kind: slide.kind })
  if (slide.kind === 'mistakes') {
    for (const { code, missionId, rounds } of slide.trends) {
      const trend = new LobbyTrend({ code, missionId })
      syncList(trend.rounds, rounds, LobbyTrendRound, assign)
      result.trends.push(trend)
    }
  } else if (slide.kind === 'puzzle') {
    result.puzzle = slide.puzzle
    result.attack.push(...(slide.attack ?? []))
  } else if (slide.kind === 'text') assign<LobbySlide>(result, slideWithoutNotes(slide))
  else assign<LobbySlide>(result, slide)
  return result
}

/**
 * Returns the roles of a cluster's nodes in the upcoming round. Empty outside the briefing, the phase just before a
 * round.
 */
function upcomingRoles(record: ClassRecord, seats: SeatedCluster['seats']): Roles {
  const mission = missions[record.setup.missionId]
  if (record.phase !== 'briefing' || mission === undefined) return {}
  const nodes = nodeIds(nodeCountOf(mission, seats.length))
  return mission.setup.assignRoles?.(nodes, nextSoloRoleSeat(record, mission.id, seats)) ?? {}
}

/** Returns the clusters or, before the first briefing, a preview of how the connected students would be seated. */
export function lobbyClusters({
  record,
  connectedIds,
}: Pick<Dependencies, 'record' | 'connectedIds'>): readonly SeatedCluster[] {
  if (record.clusters.length > 0) return record.clusters
  return formClusters(studentsToSeat(record, connectedIds), record.setup.clusterSize, [], tablesOf(record)) ?? []
}

/** Makes a list of child schemas match `items`. It reuses the children, so that only changed fields are sent. */
function syncList<T, Item>(
  list: Pick<T[], 'length' | 'push' | 'pop' | 'at'>,
  items: readonly Item[],
  Child: new () => T,
  update: NoInfer<(child: T, item: Item, index: number) => void>,
): void {
  while (list.length > items.length) list.pop()
  for (const [index, item] of items.entries()) {
    const child = list.at(index) ?? new Child()
    if (index === list.length) list.push(child)
    update(child, item, index)
  }
}

function assign<T extends object>(target: T, values: Partial<T>): void {
  for (const name in values) {
    const value = values[name]
    if (value !== undefined && target[name] !== value) target[name] = value
  }
}
