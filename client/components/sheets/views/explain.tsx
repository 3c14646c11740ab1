import type { ExplainWords } from '#shared/lesson/sheets/explain/en.ts'
import { PRODUCT_CHARS_MAX, TEXT_CHARS_MAX } from '#shared/lesson/sheets/explain/shape.ts'
import type { Given } from '#shared/lesson/sheets/explain/shape.ts'
import { explain } from '#shared/lesson/sheets/explain/sheet.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { Halves, Lines, TextField } from '../parts/fields.tsx'
import { SeeIt, useOwnNode } from '../parts/origin.tsx'
import { viewOf } from '../parts/view.ts'

function RoundMetrics({ given, words }: { given: Given; words: ExplainWords }) {
  if (given.kind === 'shards') {
    const [first] = given.unserved.toSorted((a, b) => a.atMs - b.atMs)
    return (
      <>
        <p>{words.shards(given.nodes, given.ranges)}</p>
        <p>
          {words.unserved(given.unserved.map(({ range }) => String(range)))} {first && <SeeIt atMs={first.atMs} />}
        </p>
      </>
    )
  }
  const { nodes, readMs, writeMs, cut } = given
  return (
    <>
      <p>{words.copies(nodes)}</p>
      {readMs !== null && <p>{words.read(readMs)}</p>}
      {writeMs !== null && <p>{words.write(writeMs)}</p>}
      {cut !== null && (
        <p>
          {words.cut(cut.outOfReach, nodes)} <SeeIt atMs={cut.atMs} />
        </p>
      )}
    </>
  )
}

function Round(props: { given: Given; words: ExplainWords }) {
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
  Form: ({ given, answers, words, onChange }) => (
    <Halves given={<Round given={given} words={words} />}>
      <TextField
        label={words.product}
        hint={words.productHint}
        value={answers.product}
        charsMax={PRODUCT_CHARS_MAX}
        onInput={product => onChange({ ...answers, product })}
      />
      <TextField
        label={words.text}
        hint={words.textHint}
        value={answers.text}
        charsMax={TEXT_CHARS_MAX}
        rows={10}
        onInput={text => onChange({ ...answers, text })}
      />
    </Halves>
  ),
  Paper: ({ given, answers, words }) => (
    <Halves given={<Round given={given} words={words} />}>
      <Lines label={`${words.product}:`} text={answers.product} />
      <Lines text={answers.text} lines={17} />
    </Halves>
  ),
})
