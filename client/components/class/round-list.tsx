import { useEffect, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { fetchRounds } from '../../api/rounds.ts'
import type { RoundsFailure } from '../../api/rounds.ts'
import { language } from '#language'
import { texts as common } from '#text/common'
import { texts as stageTexts } from '#text/stages'
import { Button, NewTabLink } from '../controls.tsx'
import { pathTo } from '../../navigation/paths.ts'

const texts = common.rounds

export interface RoundListProps {
  /** The class code. `secret` is an instructor key or a seat token. */
  code: string
  secret: string
  /** Omits this round and later ones, which the page shows elsewhere. */
  beforeRound?: number
  /** Rendered above the list, unless the list is empty. */
  header?: ComponentChildren
  /** Rendered instead of an empty list. */
  children?: ComponentChildren
}

/** Links to the replay of the recording `id`, which the cluster `name` played. */
export function ClusterReplayLink({ id, name, round }: { id: string; name: string; round: number }) {
  return (
    <NewTabLink href={pathTo(`/replay/${id}`)} aria-label={texts.replayOf({ cluster: name, n: round })}>
      {texts.replay}
    </NewTabLink>
  )
}

/** Lists the rounds of a class, latest first, with a link to each cluster's replay. */
export function RoundList({ code, secret, beforeRound = Infinity, header, children }: RoundListProps) {
  const [rounds, setRounds] = useState<readonly PlayedRound[] | RoundsFailure | null>(null)
  const [attempts, setAttempts] = useState(0)
  useEffect(() => {
    let isCancelled = false
    void fetchRounds(code, secret).then(result => {
      if (!isCancelled) setRounds(result)
    })
    return () => {
      isCancelled = true
    }
  }, [code, secret, attempts])
  if (rounds === null || rounds === 'refused') return null
  if (rounds === 'deleted') return <p role="status">{texts.deleted}</p>
  if (rounds === 'silent')
    return (
      <div class="rounds-silent" role="status">
        <p>{texts.silent}</p>
        <Button icon="again" onClick={() => setAttempts(attempts + 1)}>
          {texts.again}
        </Button>
      </div>
    )
  const visibleRounds = rounds.filter(({ round }) => round < beforeRound)
  if (visibleRounds.length === 0) return <>{children}</>
  return (
    <>
      {header}
      <ol class="rounds">
        {visibleRounds.map(({ round, stage, startedAtMs, clusters, isUncounted }) => (
          <li key={round}>
            <h3>
              {texts.round({ n: round })} <span class="quiet">{stage && stageTexts.names[stage]}</span>
            </h3>
            {startedAtMs !== undefined && (
              <p class="quiet">
                {new Date(startedAtMs).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })}
              </p>
            )}
            {isUncounted && <p class="quiet">{texts.uncounted}</p>}
            <ul>
              {clusters.map(({ id, name }) => (
                <li key={id}>
                  <b>{name}</b>
                  <ClusterReplayLink id={id} name={name} round={round} />
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ol>
    </>
  )
}
