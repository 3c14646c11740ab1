import type { DebriefWords } from './hindsight-en.ts'

const operations = (count: number): string => `${count} ${count === 1 ? 'operación' : 'operaciones'}`

export const debrief: DebriefWords = {
  bets: {
    noYes: ['No', 'Sí'],
    held: node => `Retienes una operación de ${node}. ¿Estará en tu libro dentro de 10 s?`,
    more: count => `Operaciones en tu libro: ${count}. ¿Tiene más algún libro?`,
    spread: 'No todos han confirmado tu última operación. ¿Está en todos los libros?',
  },
  did: {
    stamp: clock => `Sellaste un pedido con el reloj ${clock}.`,
    apply: (name, clock) => `Aplicaste ${name} con el reloj ${clock}.`,
    before: (first, second) => `Dijiste que ${first} ocurrió antes que ${second}.`,
    concurrent: (first, second) => `Dijiste que ${first} y ${second} eran concurrentes.`,
  },
  believed: {
    book: count => `Conocías ${operations(count)}.`,
  },
  was: {
    there: 'Estaba en tu libro.',
    notThere: 'Aún no estaba en tu libro.',
    longest: count => `El libro más largo tenía ${count}.`,
    books: (count, nodes) => `Estaba en ${count} de ${nodes} libros.`,
    all: count => `Había ${count}.`,
    unseen: count =>
      count === 0 ? 'Conocías todas las operaciones.' : `Era concurrente con ${operations(count)} que no tenías.`,
    rightStamp: stamp => `La regla da ${stamp}.`,
    early: 'Debía esperar a una operación que te faltaba.',
    ready: 'Tenías todo aquello de lo que dependía.',
    knew: (node, first, second) => `${node} sabía de ${first} cuando hizo ${second}.`,
    neither: (first, second) => `Ninguna sabía de la otra, con relojes ${first} y ${second}.`,
    holds: count => (count === 0 ? 'No tenía nada nuevo para ti.' : `Tenía ${operations(count)} que tú no tenías.`),
  },
  botLog: {
    apply: (own, told, next) => `Mi reloj marca ${own}. Un mensaje trae ${told}. Pongo mi reloj en ${next}.`,
    early: name => `${name} depende de algo que me falta. La aplico.`,
    before: (first, second) => `Digo: ${first} ocurrió antes que ${second}.`,
    concurrent: (first, second) => `Digo: ${first} y ${second} son concurrentes.`,
  },
}
