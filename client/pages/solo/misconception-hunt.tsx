import { useState } from 'preact/hooks'
import { texts } from '#text/solo'
import { Button, SegmentedControl } from '../../components/controls.tsx'
import { CLUES_MIN, listHideableMisconceptions } from '../../solo/hidden-misconception.ts'
import type { BotLogEntry } from '#shared/review/debrief/bot-logs.ts'
import type { HiddenMisconception } from '../../solo/hidden-misconception.ts'
import type { SoloGame } from '../../solo/solo-game.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { SoloControls } from '../../screens/round/round.tsx'

function BotLogList({ entries }: { entries: readonly BotLogEntry[] }) {
  return (
    <ul class="bot-logs">
      {entries.map(({ atMs, node, text }, index) => (
        <li key={index}>
          <time class="mono">{formatClock(atMs, 'm:ss')}</time> <b>{node}:</b> {text}
        </li>
      ))}
    </ul>
  )
}

/** Presents the peers' bot logs during the round, newest first. */
export function describeBotLogs(entries: readonly BotLogEntry[]): SoloControls['botLogs'] {
  const last = entries.at(-1)
  return {
    title: texts.botLogs.drawer,
    content: last === undefined ? <p>{texts.botLogs.empty}</p> : <BotLogList entries={entries.toReversed()} />,
    latest: last === undefined ? texts.botLogs.empty : `**${last.node}:** ${last.text}`,
  }
}

/** Before the debrief, asks which peer had which misconception, beside the full bot logs. */
export function MisconceptionHunt(props: MisconceptionHuntProps) {
  return (
    <div class="solo-after">
      <GuessForm {...props} />
      <section>
        <h2>{texts.botLogs.title}</h2>
        <BotLogList entries={props.solo.botLogs} />
      </section>
    </div>
  )
}

interface MisconceptionHuntProps {
  solo: SoloGame
  hidden: HiddenMisconception
  onDone: () => void
}

/** Takes a single guess at the peer and its misconception, then shows the answer. */
function GuessForm({ solo, hidden, onDone }: MisconceptionHuntProps) {
  const { mission } = solo.choice
  const peers = solo.link.lobby.value.clusters[0]?.seats.filter(({ here }) => !here).map(({ node }) => node) ?? []
  const [node, setNode] = useState('')
  const [belief, setBelief] = useState('')
  const [done, setDone] = useState(false)
  const idea = (id: string): string => mission.protocol.misconceptions[id]?.statement ?? id
  if (done) {
    const clues = solo.botLogs.filter(({ isClue }) => isClue).slice(0, CLUES_MIN)
    const verdict = node !== hidden.node ? texts.wrong : belief === hidden.misconception ? texts.right : texts.rightPeer
    return (
      <section class="solo-hunt" role="status">
        <h2>{verdict({ node: hidden.node })}</h2>
        <blockquote>{idea(hidden.misconception)}</blockquote>
        {clues.length > 0 && <h3>{texts.botLogs.clues}</h3>}
        <BotLogList entries={clues} />
        {clues.length < CLUES_MIN && <p>{texts.botLogs.tooFew}</p>}
        <Button kind="primary" onClick={onDone}>
          {texts.botLogs.lift}
        </Button>
      </section>
    )
  }
  return (
    <section class="solo-hunt">
      <h2>{texts.whoTitle}</h2>
      <SegmentedControl
        label={texts.whoTitle}
        value={node}
        onChange={setNode}
        options={peers.map(value => ({ value, label: value }))}
      />
      <fieldset>
        <legend>{texts.whatTitle}</legend>
        {listHideableMisconceptions(mission).map(id => (
          <label key={id}>
            <input type="radio" name="idea" value={id} checked={belief === id} onChange={() => setBelief(id)} />
            <span>{idea(id)}</span>
          </label>
        ))}
      </fieldset>
      <Button
        kind="primary"
        disabledReason={node === '' || belief === '' ? texts.choose : null}
        onClick={() => setDone(true)}
      >
        {texts.name}
      </Button>
    </section>
  )
}
