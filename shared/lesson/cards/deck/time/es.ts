import type { english } from './en.ts'

export const spanish: typeof english = {
  clocks: {
    idea: ['No hay dos relojes que coincidan del todo.', 'La hora sola no prueba qué fue primero.'],
    speakerNotes:
      'Un reloj de pared da la hora a las personas, y puede saltar. Mide los tiempos de espera con un reloj monótono, que no salta. Para ordenar eventos, usa un reloj lógico.',
    question: 'Gana la marca de tiempo mayor. ¿Qué color queda? ¿Está bien?',
    answer: 'Queda el rojo. Está mal: B sabía del rojo cuando escribió azul.',
    vote: {
      options: ['Rojo, y está bien', 'Rojo, y está mal', 'Azul, y está bien', 'Azul, y está mal'],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Sincroniza los relojes por la red.',
        reply: 'Eso reduce el desfase, pero no a cero, y una máquina puede escribir muchas veces en un milisegundo.',
      },
      {
        response: 'Que un servidor diga la hora.',
        reply: 'Su respuesta es antigua cuando llega, y no sabes exactamente cuánto.',
      },
    ],
    sources: { 'lamport-1978': '', 'kleppmann-2017': 'capítulo 8' },
    summary:
      'Dos líneas de tiempo. A escribe rojo a las 12:05 de su reloj, y avisa a B. Después B escribe azul, a las 12:03 de su propio reloj.',
    labels: {
      red: 'escribe rojo',
      blue: 'escribe azul',
      byA: 'según el reloj de A',
      byB: 'según el reloj de B',
      tells: 'A avisa a B',
    },
  },
  lamport: {
    idea: ['Cuenta tus eventos. Si un mensaje trae', 'una marca de tiempo mayor, sigue desde ahí.'],
    speakerNotes: 'Así un efecto siempre tiene una marca de tiempo mayor que su causa.',
    question: 'Un evento tiene el 3 y otro el 5. ¿Causó el primero al segundo?',
    answer:
      'Los números solos no lo dicen. Las casillas son A 3, B 3 y 4, C 1 y 5: el 3 de B llevó al 5; el de A, no. Solo es seguro que el evento con el 5 no causó ninguno de los dos.',
    vote: { options: ['Sí', 'No', 'Los números solos no lo dicen'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Menor quiere decir antes.',
        reply: 'Dos nodos que nunca se comunican cuentan los dos desde 1. Los números no dicen nada del tiempo real.',
      },
      {
        response: 'Entonces no sirve.',
        reply:
          'Todos los nodos pueden ordenar por él, con el nombre del nodo para los empates, y ningún efecto va antes que su causa.',
      },
    ],
    sources: { 'lamport-1978': '' },
    summary:
      'Tres líneas de tiempo con una casilla por evento. A tiene tres: 1, 2 y una vacía; el segundo envía a B. B lo recibe y luego envía a C. C tiene un evento y luego recibe de B. Las casillas de B y C están vacías.',
    labels: {},
  },
  vectors: {
    idea: ['Lleva un contador por cada nodo.', 'Así ves si un evento sucedió antes que otro.'],
    speakerNotes:
      'Compara entrada por entrada. Si cada vector es mayor en alguna, ningún evento sucedió antes que el otro: son concurrentes.',
    question: '(2 1 0) y (1 1 3): ¿sucedió uno antes que el otro?',
    answer: 'No. El primero es mayor en A; el segundo, en C. Son concurrentes.',
    vote: {
      options: [
        'El primero sucedió antes que el segundo',
        'El segundo sucedió antes que el primero',
        'Ninguno sucedió antes que el otro',
        'Los números no lo dicen',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Pues usemos vectores en todo.',
        reply:
          'Un vector tiene un número por cada nodo que escribe, y en general no vale uno más corto. Dynamo descarta las entradas más viejas de uno largo, y entonces puede ver un conflicto donde no lo hubo.',
      },
      { response: '¿Cuál de los dos es posterior?', reply: 'Ninguno. Necesitas una regla, o fusionarlos.' },
    ],
    sources: {
      'fidge-1988': '',
      'mattern-1989': '',
      'charron-bost-1991': 'la longitud',
      'decandia-2007': 'sección 4.4, sobre descartar',
    },
    summary:
      'Dos marcas de tiempo vectoriales, cada una con un contador para A, B y C. Un evento en A tiene 2 1 0. Un evento en C tiene 1 1 3.',
    labels: {
      atA: 'Un evento en A',
      atC: 'Un evento en C',
      ofA: 'eventos de A',
      ofB: 'eventos de B',
      ofC: 'eventos de C',
    },
  },
}
