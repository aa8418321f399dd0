// The characters of the paddle engine.
import { expect, it } from 'vitest';
import { alphabetOf, charactersInYaml } from '#pipeline/readers/ocr/engine/paddle/alphabet.ts';

it('keeps Latin characters, reads full-width punctuation as Latin, and leaves out the rest', () => {
  expect(alphabetOf([',', 'Ø', '一', '，', 'ß', 'д'])).toEqual({
    classCount: 8,
    classes: [
      ['', [0]],
      [',', [1, 4]],
      ['Ø', [2]],
      ['ß', [5]],
      [' ', [7]],
    ],
  });
});

it.each(['\n', '\r\n'])('reads the list in inference.yml, with line ends of %j', (end) => {
  const items = ["'!'", "''''", '$', "'-'", '\u3000', 'å'].map((item) => `  - ${item}`);
  const yaml = ['Shape:', '- 48', 'PostProcess:', '  character_dict:', ...items, '  name: CTC', 'Next:', '- 1', ''];
  expect(charactersInYaml(yaml.join(end))).toEqual(['!', "'", '$', '-', '\u3000', 'å']);
});
