import { formatList } from '../../../i18n/format.ts'
import type { PositionText } from './en.ts'

export const spanish: PositionText = {
  picture: {
    legend: 'Los registros al empezar: cada entrada muestra su mandato.',
    lost: 'Tachadas: truncadas en esta ronda.',
  },
  figure7: {
    intro: {
      title: 'Figura 7 de Raft: siete registros',
      brief:
        'Varios líderes cayeron y dejaron siete registros distintos. A unos les faltan entradas. Otros tienen entradas que nadie más tiene. Ahora todos los nodos han vuelto y no hay líder. Compara las últimas entradas antes de votar. Luego ayuda al nuevo líder a reparar los registros. ¿Quién puede ganar? ¿Qué entradas se truncarán?',
      runbook: [
        {
          atMs: 0,
          cue: 'Siete registros, ningún líder. Se presenta G, con once entradas, y luego F. Pregunta quién los votará.',
        },
        {
          atMs: 40_000,
          cue: 'Un líder nuevo retrocede en cada registro hasta que una entrada coincide, y sustituye el resto. Mirad a F y G.',
        },
        {
          atMs: 90_000,
          cue: 'Con todos los registros reparados, el plan de fallos hace caer al líder. Pregunta quién puede ganar ahora.',
        },
      ],
    },
    closing: {
      question: '¿Quién puede ganar, qué se trunca y qué sobrevive?',
      answer:
        'A, B, D o E: solo ellos pueden reunir cuatro votos. Primero cuenta el último mandato, así que el largo registro de G es el menos actualizado. Los cuatro tienen las entradas 1 a 9, que sobreviven. F siempre pierde sus dos últimas entradas, y G sus ocho últimas. La suerte de las entradas 10 a 12 depende de quién gane.',
    },
    noWinner: 'Nadie fue elegido.',
    won: node => `${node} ganó primero.`,
    wonWrongly: node => `${node} ganó primero, contra las reglas.`,
    losers: nodes => `${formatList(nodes, 'y')} ${nodes.length > 1 ? 'se presentaron' : 'se presentó'} sin ganar.`,
    laterLeaders: nodes => `Líderes posteriores: ${nodes.join(', ')}.`,
    truncations: truncations =>
      truncations.length === 0
        ? 'No se truncó nada.'
        : `Entradas truncadas: ${formatList(
            truncations.map(({ node, count }) => `${count} en ${node}`),
            'y',
          )}.`,
    prefixSurvived: 'Las entradas 1 a 9 de la mayoría sobrevivieron.',
    prefixTruncated: 'Se truncó incluso parte de las entradas 1 a 9 de la mayoría.',
  },
  figure8: {
    intro: {
      title: 'Figura 8 de Raft: una entrada antigua',
      brief:
        'Llegas en el mandato 4, tras la caída de dos líderes. Ahora el líder es A. Su registro tiene una entrada del mandato 2 que nunca se confirmó, y A la ha ido replicando en los demás. Si eres A, decide qué confirmas y cuándo. Los demás: votad y aceptad entradas según las reglas. ¿Qué será de la entrada 2?',
      runbook: [
        {
          atMs: 0,
          cue: 'A sabe que tres de cinco tienen la entrada 2. Tiene unos 25 s. No ayudes: las dos opciones enseñan.',
        },
        {
          atMs: 12_000,
          cue: 'A sigue aislado. E vuelve con otra entrada 2, del mandato 3. Solo E puede reunir una mayoría.',
        },
        {
          atMs: 30_000,
          cue: 'Cuando una mayoría sigue a E, terminan las particiones. Mirad el registro de A, y luego termina la ronda.',
        },
      ],
    },
    closing: {
      question: 'La entrada 2, de un mandato antiguo, está en tres de cinco discos. ¿Está confirmada?',
      answer:
        'No. El registro de E acaba en el mandato 3, más reciente que el 2. Así que B, C y D pueden elegir a E, y E sustituye la entrada 2. Antes, A debe replicar en una mayoría la entrada 3, de su mandato actual. Entonces E ya no puede ganar, y la 2 se confirma con la 3: juega «el otro final» para verlo.',
    },
    verdicts: {
      unsafeCommitLost: 'La entrada 2 se confirmó antes de tiempo, y fue sustituida.',
      unsafeCommitSurvived: 'La entrada 2 se confirmó antes de tiempo. Esta vez sobrevivió.',
      overwrittenUncommitted: 'A hizo bien en esperar: la entrada 2 fue sustituida, y nadie contaba con ella.',
      safeCommit: 'La entrada 2 se confirmó con otra más reciente, como debe ser.',
      undecided: 'La entrada 2 ni se confirmó ni fue sustituida.',
    },
    committed: (node, time) => `${node} la confirmó en ${time}.`,
    elected: (node, term, time) => `${node} ganó el mandato ${term} en ${time}.`,
    lostMajority: time => `En ${time} la entrada perdió su mayoría.`,
    finalReplicas: replicas => `Al final la tenían ${replicas} de 5 discos.`,
  },
  figure8e: {
    title: 'Figura 8 de Raft: el otro final',
    brief:
      'Los registros de la figura 8, pero con otros fallos. A lidera el mandato 4. Su entrada 2, del mandato 2, nunca se confirmó. La 3 es de su propio mandato. Si eres A, decide qué confirmas y cuándo. Los demás: aceptad entradas y votad según las reglas. ¿Podrá ganar E cuando vuelva?',
    runbook: [
      { atMs: 0, cue: 'Como antes, tres de cinco tienen la entrada 2. Esta vez vuelve primero A, y E sigue aislado.' },
      { atMs: 12_000, cue: 'A envía la entrada 3. Cuando la tiene una mayoría, se confirman a la vez la 2 y la 3.' },
      { atMs: 60_000, cue: 'E vuelve y pide votos. Pregunta por qué ya no puede ganar.' },
    ],
    answer:
      'Por sí sola, no. Pero cuando la entrada 3, del mandato 4, está en una mayoría, esos registros acaban en un mandato más reciente que el de E. Le niegan el voto, así que todo líder posterior tiene las entradas 2 y 3. Confirmar la 3 confirma también la 2.',
  },
}
