import type { InvariantText } from '../../sim/model/invariant.ts'

/** The claims of every election, in Spanish. */
export const votingInvariants: { readonly [C in 'one-vote' | 'election-safety']: InvariantText } = {
  'one-vote': {
    statement: 'Cada nodo vota como mucho por un candidato en cada mandato, también tras una caída.',
    prevention: 'Escribe el voto en el disco antes de enviarlo, y míralo antes de votar otra vez.',
    sentence: v =>
      `${v['node']} votó por ${v['first']} en el mandato ${v['term']}, y luego por ${v['second']} en el mismo mandato.`,
  },
  'election-safety': {
    statement: 'Como mucho un nodo manda en cada mandato.',
    prevention: 'Manda solo con una mayoría de votos; dos mayorías comparten siempre un nodo, y ese nodo vota una vez.',
    sentence: v => `${v['first']} y ${v['second']} mandaron los dos en el mandato ${v['term']}.`,
  },
}
