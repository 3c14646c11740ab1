import type { Fact } from '#shared/sim/model/facts.ts'
import { localLink } from '../link/room/local-link.ts'
import type { LocalLink, LocalRound } from '../link/room/local-link.ts'
import { makeGame, wearTheme } from '../model/student/game.ts'
import type { Game } from '../model/student/game.ts'

/** A student page's model, with a connection to a round that runs locally. */
export interface LocalGame {
  game: Game
  link: LocalLink
}

/** Starts a local game. `onFact` receives every fact, as the instructor would. */
export function localGame(round: LocalRound, onFact: (fact: Fact) => void = () => undefined): LocalGame {
  const made: { link?: LocalLink } = {}
  const game = makeGame({
    code: '',
    alone: true,
    ownName: () => round.name,
    onWelcome: () => undefined,
    missionOf: () => round.mission,
    link: hear => (made.link = localLink(round, hear, onFact)),
  })
  wearTheme(game)
  return { game, link: made.link as LocalLink }
}
