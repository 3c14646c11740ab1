import { describeFact } from '../../../localized/fact-words.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import type { News } from '../../../model/replay/could-know.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.horizon

/** Shows whether a node could have known of the fact at the cursor, and by which causal path. */
export function Horizon({
  round,
  node,
  news,
  index,
  onPick,
}: {
  round: Round
  node: NodeId
  news: News
  index: FactNo
  onPick: (fact: FactNo) => void
}) {
  const { facts } = round.replayed
  const { way } = news
  // List only the steps where the path changes node. Its first fact is already shown, unless it is one of a violation's
  // several witness facts.
  const steps = way.filter((n, at) =>
    at === 0
      ? news.kind === 'all'
      : at === way.length - 1 || facts[n]?.node !== facts[way[at + 1] ?? n]?.node || facts[n]?.kind === 'delivered',
  )
  return (
    <section class="horizon" aria-label={texts.asks(node)}>
      <p>
        <b>{texts.asks(node)}</b> {saysOf(news, node, index, facts[way.at(-1) ?? -1]?.atMs ?? 0)}
      </p>
      {steps.length > 0 && (
        <ol>
          {steps.map(n => {
            const one = facts[n]
            return one === undefined ? null : (
              <li key={n}>
                <button type="button" onClick={() => onPick(n)}>
                  <time class="mono">{formatClock(one.atMs)}</time>
                  <span>{describeFact(one, round.mission)}</span>
                </button>
              </li>
            )
          })}
        </ol>
      )}
    </section>
  )
}

function saysOf(news: News, node: NodeId, index: FactNo, cameMs: number): string {
  const isThere = (news.way.at(-1) ?? Infinity) <= index
  const clock = formatClock(cameMs)
  switch (news.kind) {
    case 'came':
      return isThere ? texts.knew(node, clock) : texts.notYet(node, clock)
    case 'all':
      return isThere ? texts.knewAll(node, clock) : texts.notYetAll(node, clock)
    case 'part':
      return texts.neverAll(node, news.known, news.of)
    case 'own':
    case 'never':
      return texts[news.kind](node)
    case 'nobody':
      return texts.nobody
  }
}
