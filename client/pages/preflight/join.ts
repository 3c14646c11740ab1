import { texts as common } from '../../texts/common.ts'
import { dial, DialError, ProxyError } from '../../link/room/join-room.ts'
import type { Wire } from '../../link/room/join-room.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import type { JoinSeen } from './findings.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { cleanName, suggestName } from '#shared/classroom/names.ts'
import { keepsNothing } from '../../link/storage/attempt.ts'
import { lacking } from '../../boot/lacking.ts'
import { language } from '../../texts/language.ts'
import { loadMission } from '../../localized/missions.ts'
import { lobbyView } from '../../link/room/lobby-view.ts'

const joinMsMax = 20_000

/** Joins a test room and loads a mission with the same functions as a student's page. Rejects with their errors. */
async function join(givenUp: AbortSignal): Promise<void> {
  const named = cleanName(suggestName(0, language))
  if (!named.ok) throw new Error(named.reason)
  let wire: Promise<Wire> | undefined
  await new Promise<void>((heard, failed) => {
    const closed = (code: number | null): void => failed(new DialError(common.link.noAnswer, code, true))
    givenUp.addEventListener('abort', () => closed(null))
    // The room's message follows its state, so a browser that cannot decode the state has thrown by then.
    let hasLobby = false
    wire = dial(
      PREFLIGHT_RESERVATION.roomId,
      { role: 'student', name: named.name },
      {
        lobby: state => (hasLobby = lobbyView(state, 0, null).phase === 'lobby'),
        message: () => (hasLobby ? heard() : failed(new Error(common.link.refused))),
        closed,
        lineWaits: () => undefined,
      },
      givenUp,
    )
    wire.catch(failed)
  }).finally(
    () =>
      void wire?.then(
        opened => opened.close(),
        () => undefined,
      ),
  )
  await Promise.all(Object.keys(missionRegistry).slice(0, 1).map(loadMission))
}

/** Starts a test join. Returns a getter for the result so far, and a function that stops the test. */
export function tryJoin(): { seen(): JoinSeen; stop(): void } {
  const mine = new AbortController()
  const late = setTimeout(() => mine.abort(), joinMsMax)
  let seen: JoinSeen = { state: 'joining', why: '', lacks: lacking(), keepsNothing: keepsNothing() }
  join(mine.signal).then(
    () => (seen = { ...seen, state: 'joined' }),
    (error: Error) => {
      const state = error instanceof ProxyError ? 'proxy' : error instanceof DialError ? 'unreached' : 'failed'
      seen = { ...seen, state, why: error.message }
    },
  )
  return {
    seen: () => seen,
    stop() {
      clearTimeout(late)
      mine.abort()
    },
  }
}
