import type { ExplainText } from '#shared/lesson/sheets/explain/en.ts'
import { PRODUCT_CHARS_MAX, TEXT_CHARS_MAX } from '#shared/lesson/sheets/explain/shape.ts'
import type { Prefill } from '#shared/lesson/sheets/explain/shape.ts'
import { explain } from '#shared/lesson/sheets/explain/sheet.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { Halves, Lines, TextField } from '../parts/fields.tsx'
import { SeeIt, useOwnNode } from '../parts/origin.tsx'
import { viewOf } from '../parts/view.ts'

function RoundMetrics({ given, t }: { given: Prefill; t: ExplainText }) {
  if (given.kind === 'shards') {
    const [first] = given.unserved.toSorted((a, b) => a.atMs - b.atMs)
    return (
      <>
        <p>{t.shards(given.nodes, given.ranges)}</p>
        <p>
          {t.unserved(given.unserved.map(({ range }) => String(range)))} {first && <SeeIt atMs={first.atMs} />}
        </p>
      </>
    )
  }
  const { nodes, readMs, writeMs, partition: cut } = given
  return (
    <>
      <p>{t.replicas(nodes)}</p>
      {readMs !== null && <p>{t.read(readMs)}</p>}
      {writeMs !== null && <p>{t.write(writeMs)}</p>}
      {cut !== null && (
        <p>
          {t.partition(cut.outOfReach, nodes)} <SeeIt atMs={cut.atMs} />
        </p>
      )}
    </>
  )
}

function Round(props: { given: Prefill; t: ExplainText }) {
  const own = useOwnNode()
  return (
    <>
      <div class="ws-nodes">
        {NODE_IDS.slice(0, props.given.nodes).map(node => (
          <NodeGlyph key={node} letter={node} own={node === own} sizePx={52} />
        ))}
      </div>
      <RoundMetrics {...props} />
    </>
  )
}

export const explainView = viewOf(explain, {
  Form: ({ given, answers, text, onChange }) => (
    <Halves given={<Round given={given} t={text} />}>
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
    </Halves>
  ),
  Paper: ({ given, answers, text }) => (
    <Halves given={<Round given={given} t={text} />}>
      <Lines label={`${text.product}:`} text={answers.product} />
      <Lines text={answers.text} lines={17} />
    </Halves>
  ),
})
