/** The texts of the editor's own menus. */
import 'monaco-editor/nls/lang/zh-cn';
