import { useEffect, useMemo, useState } from 'preact/hooks'
import { worstFirst } from '../../../shared/analysis/worst-first.ts'
import { encodeRecording } from '../../../shared/recording/format.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button, Segmented } from '../../components/controls.tsx'
import { breachSentence } from '../../localized/fact-words.ts'
import { HANDED_OVER, handOver } from '../../link/storage/hand-over.ts'
import { saveFile } from '../../link/storage/save-file.ts'
import { isAsked } from '../../model/cluster/has-clients.ts'
import { ideasOf } from '../../solo/solo-game.ts'
import type { Hidden, Solo } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'
import { Decisions } from '../play/decisions.tsx'
import { Scores } from '../play/round/scores.tsx'
import { AgainstPar } from '../play/against-par.tsx'
import { parSteps } from '../../../shared/report/par.ts'
import { originOf } from '../../../shared/fork/run.ts'
import { replay } from '../../../shared/recording/replay.ts'
import { inSlices } from '../../model/what-if/in-slices.ts'
import type { Par } from '../../../shared/report/par.ts'
import type { Recording } from '../../../shared/recording/format.ts'
import type { Scenario } from '../../../shared/sim/model/scenario.ts'

/** A server that is there answers sooner, in ms. */
const answerWithinMs = 4_000

/** Par of a round, reckoned in the page itself: a worker's script would have to come from the server. */
function usePar(mission: Scenario, recording: Recording): Par | null {
  const [par, setPar] = useState<Par | null>(null)
  useEffect(() => {
    const mine = new AbortController(),
      origin = originOf(mission, replay(recording), 0)
    inSlices(parSteps(origin), mine.signal, () => undefined).then(setPar, (error: unknown) => {
      if (!mine.signal.aborted) console.error(error)
    })
    return () => mine.abort()
  }, [mission, recording])
  return par
}

/** After the round: who believed what, what broke, and where to look. */
export function After({
  solo,
  onAgain,
  onChoose,
}: {
  solo: Solo
  onAgain: (fresh: boolean) => void
  onChoose: () => void
}) {
  const { mission, nodes } = solo.choice,
    { hidden } = solo
  const recording = useMemo(() => solo.recording(), [solo]),
    text = useMemo(() => encodeRecording(recording), [recording])
  const quality = useMemo(() => solo.quality(), [solo]),
    seat = solo.game.student.seat.value
  const par = usePar(mission, recording)
  const [said, setSaid] = useState<string | null>(null)
  const watch = async (): Promise<void> => {
    if (!handOver(text)) return setSaid(texts.tooLarge)
    // A tab of its own, which takes along what was handed over: this one keeps the result. It is opened before anything
    // is waited for, or the browser takes it for one that nobody asked for.
    const tab = window.open('about:blank')
    // The page for it comes from the server.
    const there = await fetch('/replay', {
      method: 'HEAD',
      cache: 'no-store',
      signal: AbortSignal.timeout(answerWithinMs),
    }).then(
      ({ ok }) => ok,
      () => false,
    )
    if (!there) {
      tab?.close()
      return setSaid(texts.noNetwork)
    }
    const address = `/replay${HANDED_OVER}`
    if (tab === null) location.assign(address)
    else tab.location.replace(address)
  }
  const save = (): void => saveFile(`netsplit-${mission.id}-${solo.choice.seed}.jsonl`, [text], 'application/jsonl')
  const broke = worstFirst(solo.breaches),
    claims = [...new Set(broke.map(({ claim }) => claim))]
  return (
    <div class="solo">
      <header class="topbar">
        <a class="solo-home" href="/">
          <Wordmark sizePx={28} />
        </a>
        <div class="topbar-left">
          <h1>{texts.over}</h1>
          <b>{mission.title}</b>
        </div>
        <div class="topbar-right">
          <Scores score={solo.score()} asked={isAsked(mission, nodes)} par={par} over />
        </div>
      </header>
      <main class="solo-after">
        {hidden !== null && <Hunt solo={solo} hidden={hidden} />}
        <section>
          <h2>{texts.broke}</h2>
          {claims.length === 0 && <p>{solo.score().safety === null ? texts.untried : texts.nothingBroke}</p>}
          <ul class="solo-broke">
            {claims.map(claim => {
              const all = broke.filter(one => one.claim === claim),
                one = all[0]
              return one === undefined ? null : (
                <li key={claim}>
                  <b>{mission.claims[claim]?.words}</b> <span class="quiet">{texts.times(all.length)}</span>
                  <p>{breachSentence(one, mission)}</p>
                  <p class="quiet">{mission.claims[claim]?.prevention}</p>
                </li>
              )
            })}
          </ul>
          <AgainstPar score={solo.score()} par={par} />
        </section>
        {quality !== null && seat !== null && (
          <Decisions told={quality} scenario={mission} level={solo.choice.level} selfAt={() => seat.self} />
        )}
        <section class="solo-next">
          <Button
            kind="primary"
            icon="play"
            onClick={() => {
              void watch()
            }}
          >
            {texts.watch}
          </Button>
          <p class="quiet" role="status">
            {said ?? texts.watchNote}
          </p>
          <div class="solo-go">
            <Button icon="again" onClick={() => onAgain(false)}>
              {texts.again}
            </Button>
            <Button onClick={() => onAgain(true)}>{texts.other}</Button>
            <Button onClick={onChoose}>{texts.choices}</Button>
            <Button icon="save" onClick={save}>
              {texts.save}
            </Button>
          </div>
        </section>
      </main>
    </div>
  )
}

/** Who, and what? Answered once; then the truth is told. */
function Hunt({ solo, hidden }: { solo: Solo; hidden: Hidden }) {
  const { mission } = solo.choice,
    peers = solo.link.lobby.value.clusters[0]?.seats.filter(({ here }) => !here).map(({ node }) => node) ?? []
  const [node, setNode] = useState(''),
    [belief, setBelief] = useState(''),
    [done, setDone] = useState(false)
  const idea = (id: string): string => mission.misconceptions[id]?.idea ?? id
  if (done) {
    const verdict = node !== hidden.node ? texts.wrong : belief === hidden.belief ? texts.right : texts.rightPeer
    return (
      <section class="solo-hunt" role="status">
        <h2>{verdict(hidden.node)}</h2>
        <blockquote>{idea(hidden.belief)}</blockquote>
      </section>
    )
  }
  return (
    <section class="solo-hunt">
      <h2>{texts.whoTitle}</h2>
      <Segmented
        label={texts.whoTitle}
        value={node}
        onChange={setNode}
        options={peers.map(value => ({ value, label: value }))}
      />
      <fieldset>
        <legend>{texts.whatTitle}</legend>
        {ideasOf(mission).map(id => (
          <label key={id}>
            <input type="radio" name="idea" value={id} checked={belief === id} onChange={() => setBelief(id)} />
            <span>{idea(id)}</span>
          </label>
        ))}
      </fieldset>
      <Button kind="primary" refusal={node === '' || belief === '' ? texts.choose : null} onClick={() => setDone(true)}>
        {texts.name}
      </Button>
    </section>
  )
}
