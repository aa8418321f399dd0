// Gives the heading row of each sheet the buttons that filter and sort it.
import type { Feature, FileContent } from 'write-excel-file/node';
import { getCellAddress } from 'write-excel-file/utility';

interface FilteredSheet {
  /** Must need no escaping in XML or in a formula. */
  readonly sheet: string;
  readonly data: readonly (readonly unknown[])[];
}

export function filterButtons(sheets: readonly FilteredSheet[]): Feature<string | FileContent> {
  const ranges = sheets.map(({ data }) => `A1:${getCellAddress(data.length - 1, (data[0]?.length ?? 1) - 1)}`);
  // A spreadsheet finds the range of a filter under this reserved name.
  const names = sheets.map(({ sheet }, index) => {
    const range = `'${sheet}'!${ranges[index]?.replaceAll(/[A-Z]{1,3}|\d{1,7}/g, '$$$&')}`;
    return `<definedName name="_xlnm._FilterDatabase" localSheetId="${index}" hidden="1">${range}</definedName>`;
  });
  return {
    files: {
      transform: {
        'xl/workbook.xml': {
          transform: (xml) => xml.replace('<definedNames/>', () => `<definedNames>${names.join('')}</definedNames>`),
        },
        'xl/worksheets/sheet{id}.xml': {
          transform: (xml, _, { sheetIndex }) =>
            xml.replace('</sheetData>', `</sheetData><autoFilter ref="${ranges[sheetIndex]}"/>`),
        },
      },
    },
  };
}
