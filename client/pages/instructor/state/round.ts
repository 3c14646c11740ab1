// What the instructor page knows about one round. The lobby and a round's messages arrive independently, in either
// order, and the messages may wait for their mission to load. So a round is visible only while the lobby names it.

import { batch, computed, signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import type { IdleSeat, MessagesToClient } from '#shared/wire/messages.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { guardedEffect } from '../../../boot/report-errors.ts'
import type { MessageHandlers } from '../../../room/connection.ts'
import { getMissionIfLoaded, waitForMission } from '../../../loader/missions.ts'
import { createInstructorModel } from '../../../model/cluster/instructor-model.ts'
import type { InstructorModel } from '../../../model/cluster/instructor-model.ts'
import type { FormValues } from '../../../model/faults/form.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { classTimeMs } from '../../../room/class-time.ts'

/** Owns a round's mission and all state that depends on it. The next round gets a new object. */
export class InstructorRound {
  readonly number: number
  readonly mission: Mission
  /** The clusters. Null while the server does not have the round in memory. */
  readonly classView = signal<InstructorModel | null>(null)
  /** Null until the round is over. */
  readonly recordings = signal<MessagesToClient['recordings'] | null>(null)
  /** The state of the node last requested with `link.inspectNode`. */
  readonly inspectedNode = signal<MessagesToClient['looked'] | null>(null)
  /** Students who are leaving messages or requests unhandled. */
  readonly idle = signal<readonly IdleSeat[]>([])
  /** Index of the selected cluster. */
  readonly selected = signal(0)
  /** The settings last chosen in the fault form, by fault type. A null duration means until healed. */
  readonly faultSettings = signal<{ readonly [type: string]: { values: FormValues; durationMs: number | null } }>({})

  constructor(number: number, mission: Mission) {
    this.number = number
    this.mission = mission
  }
}

type RoundLabel = Pick<MessagesToClient['instructorView' | 'recordings'], 'round' | 'mission'>

/** The prerequisite of `RoundTracker.handlers`: a message that names a mission waits until that has loaded. */
export const waitForRoundMission = (name: string, message: unknown): Promise<unknown> | null =>
  name === 'instructorView' || name === 'recordings' ? waitForMission((message as RoundLabel).mission) : null

interface RoundTracker {
  /** The running or last round of the class, or null until its first message has been handled. */
  readonly round: ReadonlySignal<InstructorRound | null>
  readonly handlers: MessageHandlers
  /** Keeps the clusters' clocks at the lobby's speed, until the returned function is called. */
  start(): () => void
}

/** Builds the rounds of a class from its messages. `resync` requests a new snapshot. */
export function createRoundTracker(
  getLobby: () => Pick<LobbyView, 'round' | 'phase' | 'paused' | 'speed'> | null,
  resync: () => void,
): RoundTracker {
  /** The round to which the arriving messages belong. */
  const latest = signal<InstructorRound | null>(null)

  function updateRound(label: RoundLabel, update: (round: InstructorRound) => void): void {
    const mission = getMissionIfLoaded(label.mission)
    batch(() => {
      if (latest.value?.number !== label.round || latest.value.mission !== mission)
        latest.value = mission && new InstructorRound(label.round, mission)
      if (latest.value !== null) update(latest.value)
    })
  }

  function updateView(update: (view: InstructorModel) => void): void {
    const view = latest.value?.classView.value
    if (view) update(view)
    else resync()
  }

  return {
    round: computed(() => (latest.value?.number === getLobby()?.round ? latest.value : null)),
    handlers: {
      instructorView: message =>
        updateRound(message, ({ mission, classView }) => {
          classView.value = createInstructorModel(mission, message.level, message, classTimeMs())
        }),
      recordings: message => updateRound(message, ({ recordings }) => (recordings.value = message)),
      facts: message =>
        updateView(view => {
          if (view.applyFacts(message, classTimeMs()) === 'gap') resync()
        }),
      plans: message => updateView(view => view.plans(message)),
      clusterResult: message => updateView(view => view.applyResult(message)),
      times: message => latest.value?.classView.value?.applyTimes(message, classTimeMs()),
      looked: message => {
        if (latest.value?.number === message.snapshot.round) latest.value.inspectedNode.value = message
      },
      idle: message => {
        if (latest.value !== null) latest.value.idle.value = message.seats
      },
    },
    start() {
      const stop = guardedEffect(() => {
        const lobby = getLobby()
        const speed = lobby?.phase === 'round' && !lobby.paused ? lobby.speed : 0
        latest.value?.classView.value?.setSpeed(speed, classTimeMs())
      })
      return () => {
        stop()
        latest.peek()?.classView.peek()?.close()
      }
    },
  }
}
