import { useEffect, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { askRounds } from '../../link/api/rounds.ts'
import { texts as common } from '../../texts/common.ts'
import { Button } from '../controls.tsx'
import { pathTo } from '../../link/page/paths.ts'

const texts = common.rounds

export interface RoundListProps {
  /** The class, and a key of it: an instructor's, or the token of a seat. */
  code: string
  secret: string
  /** What a mission is called, by its id; absent where the page does not know. */
  missionTitle?: (id: string) => string | undefined
  /** Rounds from this one on are left out: the page shows them elsewhere. */
  before?: number
  /** Stands above the list, if there is one. */
  head?: ComponentChildren
  /** Stands in its place while there is none. */
  children?: ComponentChildren
}

/** The rounds that a class has played, the latest first, each with the ways to its replays and reports. */
export function RoundList({ code, secret, missionTitle, before = Infinity, head, children }: RoundListProps) {
  const [rounds, setRounds] = useState<readonly PlayedRound[] | 'silent' | 'deleted' | null>(null)
  const [tries, setTries] = useState(0)
  useEffect(() => {
    let gone = false
    void askRounds(code, secret).then(told => {
      if (!gone) setRounds(told)
    })
    return () => {
      gone = true
    }
  }, [code, secret, tries])
  if (rounds === null) return null
  if (rounds === 'deleted') return <p role="status">{texts.deleted}</p>
  if (rounds === 'silent')
    return (
      <div class="rounds-silent" role="status">
        <p>{texts.silent}</p>
        <Button icon="again" onClick={() => setTries(tries + 1)}>
          {texts.again}
        </Button>
      </div>
    )
  const shown = rounds.filter(({ round }) => round < before)
  if (shown.length === 0) return <>{children}</>
  return (
    <>
      {head}
      <ol class="rounds">
        {shown.map(({ round, scenario, clusters }) => (
          <li key={round}>
            <h3>
              {texts.round(round)} <span class="quiet">{missionTitle?.(scenario)}</span>
            </h3>
            <ul>
              {clusters.map(({ id, name }) => (
                <li key={id}>
                  <b>{name}</b>
                  <a
                    href={pathTo(`/replay/${id}`)}
                    target="_blank"
                    rel="noreferrer"
                    aria-label={texts.replayOf(name, round)}
                  >
                    {texts.replay}
                  </a>
                  <a
                    href={pathTo(`/report/${id}`)}
                    target="_blank"
                    rel="noreferrer"
                    aria-label={texts.reportOf(name, round)}
                  >
                    {texts.report}
                  </a>
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ol>
    </>
  )
}
