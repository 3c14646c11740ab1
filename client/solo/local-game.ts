import type { Fact } from '#shared/sim/model/facts.ts'
import { createLocalConnection } from '../room/local-connection.ts'
import type { LocalConnection, LocalRound } from '../room/local-connection.ts'
import { createStudentSession, applyTheme } from '../model/student/student-session.ts'
import type { StudentSession } from '../model/student/student-session.ts'

/** A student page's model, with a connection to a round that runs locally. */
export interface LocalGame {
  game: StudentSession
  link: LocalConnection
}

/**
 * Starts a local game. `onFact` receives every fact (simulation event), including those that only an instructor would
 * see.
 */
export function createLocalGame(round: LocalRound, onFact: (fact: Fact) => void = () => undefined): LocalGame {
  const created: { link?: LocalConnection } = {}
  const game = createStudentSession({
    code: '',
    isSolo: true,
    ownName: () => round.name,
    onWelcome: () => undefined,
    missionOf: () => round.mission,
    link: handlers => (created.link = createLocalConnection(round, handlers, onFact)),
  })
  applyTheme(game)
  return { game, link: created.link as LocalConnection }
}
