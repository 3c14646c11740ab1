import { PRODUCT_CHARS_MAX, TEXT_CHARS_MAX } from '#shared/lesson/sheets/explain/schema.ts'
import type { Prefill } from '#shared/lesson/sheets/explain/schema.ts'
import { explainWorksheet } from '#shared/lesson/sheets/explain/sheet.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { ExplainText } from '#text/lesson/sheets/explain'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { TwoColumns, RuledLines, TextField } from '../parts/fields.tsx'
import { ReplayLink, useOwnNode } from '../parts/origin.tsx'
import { defineSheetView } from '../parts/view.ts'

function RoundMetrics({ problem, t }: { problem: Prefill; t: ExplainText }) {
  if (problem.kind === 'shards') {
    const [first] = problem.unserved.toSorted((a, b) => a.atMs - b.atMs)
    return (
      <>
        <p>{t.shards({ nodes: problem.nodes, shards: problem.ranges })}</p>
        <p>
          {t.unserved({ count: problem.unserved.length, shards: problem.unserved.map(({ range }) => range) })}{' '}
          {first && <ReplayLink atMs={first.atMs} />}
        </p>
      </>
    )
  }
  const { nodes, readMs, writeMs, partition } = problem
  return (
    <>
      <p>{t.replicas({ nodes })}</p>
      {readMs !== null && <p>{t.read({ ms: readMs })}</p>}
      {writeMs !== null && <p>{t.write({ ms: writeMs })}</p>}
      {partition !== null && (
        <p>
          {t.partition({ outOfReach: partition.outOfReach, nodes })} <ReplayLink atMs={partition.atMs} />
        </p>
      )}
    </>
  )
}

function RoundSummary(props: { problem: Prefill; t: ExplainText }) {
  const ownNode = useOwnNode()
  return (
    <>
      <div class="ws-nodes">
        {NODE_IDS.slice(0, props.problem.nodes).map(node => (
          <NodeGlyph key={node} glyph={node} isOwn={node === ownNode} sizePx={52} />
        ))}
      </div>
      <RoundMetrics {...props} />
    </>
  )
}

export const explainView = defineSheetView(explainWorksheet, {
  Form: ({ problem, answers, text, onChange }) => (
    <TwoColumns problem={<RoundSummary problem={problem} t={text} />}>
      <TextField
        label={text.product}
        hint={text.productHint}
        value={answers.product}
        charsMax={PRODUCT_CHARS_MAX}
        onInput={product => onChange({ ...answers, product })}
      />
      <TextField
        label={text.text}
        hint={text.textHint}
        value={answers.text}
        charsMax={TEXT_CHARS_MAX}
        rows={10}
        onInput={text => onChange({ ...answers, text })}
      />
    </TwoColumns>
  ),
  Paper: ({ problem, answers, text }) => (
    <TwoColumns problem={<RoundSummary problem={problem} t={text} />}>
      <RuledLines label={`${text.product}:`} text={answers.product} />
      <RuledLines text={answers.text} lines={17} />
    </TwoColumns>
  ),
})
