import { texts as common } from '../../texts/common.ts'
import { dial, DialError, ProxyError } from '../../link/room/join-room.ts'
import type { RoomSocket } from '../../link/room/join-room.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import type { JoinMeasurement } from './findings.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { cleanName, suggestName } from '#shared/classroom/names.ts'
import { isStorageUnavailable } from '../../link/storage/safe-storage.ts'
import { findMissingFeatures } from '../../boot/missing-features.ts'
import { language } from '../../texts/language.ts'
import { loadMission } from '../../localized/missions.ts'
import { toLobbyView } from '../../link/room/lobby-view.ts'

const JOIN_TIMEOUT_MS = 20_000

/** Joins a test room and loads a mission with the same functions as a student's page. Rejects with their errors. */
async function join(signal: AbortSignal): Promise<void> {
  const cleanedName = cleanName(suggestName(0, language))
  if (!cleanedName.ok) throw new Error(cleanedName.reason.code)
  let socketPromise: Promise<RoomSocket> | undefined
  await new Promise<void>((resolve, reject) => {
    const closed = (code: number | null): void => reject(new DialError(common.link.noAnswer, code, true))
    signal.addEventListener('abort', () => closed(null))
    // The room sends its state before its first message, so a browser that cannot decode the state has thrown by the
    // time the message arrives.
    let hasLobby = false
    socketPromise = dial(
      PREFLIGHT_RESERVATION.roomId,
      { role: 'student', name: cleanedName.name },
      {
        lobby: state => (hasLobby = toLobbyView(state, 0, null).phase === 'lobby'),
        message: () => (hasLobby ? resolve() : reject(new Error(common.link.refused))),
        closed,
        socketStalled: () => undefined,
      },
      signal,
    )
    socketPromise.catch(reject)
  }).finally(
    () =>
      void socketPromise?.then(
        opened => opened.close(),
        () => undefined,
      ),
  )
  await Promise.all(Object.keys(missionRegistry).slice(0, 1).map(loadMission))
}

/** Starts a test join. Returns a getter for the result so far, and a function that stops the test. */
export function probeJoin(): { measurement(): JoinMeasurement; stop(): void } {
  const controller = new AbortController()
  const timeoutTimer = setTimeout(() => controller.abort(), JOIN_TIMEOUT_MS)
  let measurement: JoinMeasurement = {
    state: 'joining',
    errorText: '',
    missingFeatures: findMissingFeatures(),
    isStorageBlocked: isStorageUnavailable(),
  }
  join(controller.signal).then(
    () => (measurement = { ...measurement, state: 'joined' }),
    (error: Error) => {
      const state = error instanceof ProxyError ? 'proxy' : error instanceof DialError ? 'unreachable' : 'failed'
      measurement = { ...measurement, state, errorText: error.message }
    },
  )
  return {
    measurement: () => measurement,
    stop() {
      clearTimeout(timeoutTimer)
      controller.abort()
    },
  }
}
